/**
 * Lists the enabled steps in the life cycle of re-executed tasks, for the search over schedules: a task or a request to it begins, or a
 * task crashes, restarts or is delivered again.
 */

import type { EnabledStep } from './enabled-step.ts';
import type { StepContext } from './step-context.ts';
import type { Task } from './task.ts';

const START = { isStart: true, label: 'begins' };

export const taskSteps = (context: StepContext): readonly EnabledStep[] =>
  context.tasks.flatMap((task) => [
    ...startSteps(context, task),
    ...task.idleCalls.map((call): EnabledStep => {
      const take = () => task.begin(call);
      return { actor: { task, call }, kind: 'progress', ...START, take };
    }),
    ...crashSteps(context, task),
  ]);

function startSteps(context: StepContext, task: Task): readonly EnabledStep[] {
  const actor = { task, call: '' };
  /** A second attempt never sees the same time as the first. */
  const retry = (next: () => Task, text: string) => () => {
    context.environment.time++;
    const started = next();
    context.switchTo({ task: started, call: '' });
    started.begin('', text);
  };
  if (task.isDown) {
    if (task.failures.get('')?.kind === 'uncaught') return [];
    // An execution does not end while a crashed task can restart.
    const take = retry(() => context.restart(task), 'restarts');
    return [{ actor, kind: 'progress', budget: 'restart', tag: 'restart', label: '', take }];
  }
  if (task.hasStarted) return [];
  const { previous } = task.definition;
  if (previous === undefined)
    return [{ actor, kind: 'progress', ...START, take: () => task.begin('') }];
  if (!context.tasks.some(({ name, hasStarted }) => name === previous && hasStarted)) return [];
  const take = retry(() => task, 'is delivered');
  return [{ actor, kind: 'fault', budget: 'duplication', ...START, take }];
}

function crashSteps(context: StepContext, task: Task): readonly EnabledStep[] {
  if (!context.hasBudget('crash') || task.isDown) return [];
  const { environment, servers, fakes, current } = context;
  const hasCalls = [...fakes.calls].some((call) => call.task === task);
  if (!task.isActive && !hasCalls) return [];
  // Otherwise a crash now equals one right after the task's last request, which is a step of that request.
  const isDistinct =
    !environment.hasServers ||
    hasCalls ||
    fakes.observesCrashes ||
    (task.isServer && current?.task === task) ||
    servers.connections.some(({ lastTask, holdsLocks }) => lastTask === task && holdsLocks);
  if (!isDistinct) return [];
  const take = () => {
    environment.log.add(task.name, () => 'crashes');
    return context.crash(task);
  };
  const actor = { task, call: '' };
  return [{ actor, kind: 'fault', budget: 'crash', tag: 'crash', label: '', take }];
}
