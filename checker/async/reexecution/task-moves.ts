/**
 * Lists the scheduling decisions (moves) that concern the life cycle of re-executed tasks. A `call` names a request to a task that acts as
 * a server, and is empty for the task itself. A `shape` is a description without values, which is equal in every repetition.
 */

import type { Move } from './move.ts';
import type { MoveContext } from './move-context.ts';
import type { Task } from './task.ts';

/** The moves in which tasks and requests begin, and in which tasks crash, restart or are delivered again. */
export const taskMoves = (context: MoveContext): readonly Move[] =>
  context.tasks.flatMap((task) => [
    ...startMoves(context, task),
    ...task.idleCalls.map((call): Move => {
      const take = () => task.begin(call);
      return { actor: { task, call }, kind: 'progress', shape: 'begins', take };
    }),
    ...crashMoves(context, task),
  ]);

function startMoves(context: MoveContext, task: Task): readonly Move[] {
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
    return [{ actor, kind: 'progress', budget: 'restart', variant: 'restart', shape: '', take }];
  }
  if (task.hasBegun) return [];
  const { original } = task.definition;
  if (task.name === original)
    return [{ actor, kind: 'progress', shape: 'begins', take: () => task.begin('') }];
  if (!context.tasks.some(({ name, hasBegun }) => name === original && hasBegun)) return [];
  const take = retry(() => task, 'is delivered');
  return [{ actor, kind: 'fault', budget: 'duplication', shape: 'begins', take }];
}

function crashMoves(context: MoveContext, task: Task): readonly Move[] {
  if (!context.hasBudget('crash') || task.isDown) return [];
  const { environment, servers, fakes, current } = context;
  if (!task.isActive && ![...fakes.calls].some((call) => call.task === task)) return [];
  // Otherwise a crash now equals one right after the task's last request, which is a move of that request.
  const isDistinct =
    !environment.hasServers ||
    fakes.observesCrashes ||
    (task.isServer && current?.task === task) ||
    servers.connections.some(({ user, holdsLocks }) => user === task && holdsLocks);
  if (!isDistinct) return [];
  const take = () => {
    environment.log.add(task.name, () => 'crashes');
    return context.crash(task);
  };
  const actor = { task, call: '' };
  return [{ actor, kind: 'fault', budget: 'crash', variant: 'crash', shape: '', take }];
}
