/** The steps in which the process of a node is stopped and continued. Its operating system runs on. */

import { isAmong } from '../../../language/spec/faults.ts';
import type { Task } from '../../reexecution/task.ts';
import type { Context } from './context.ts';
import type { Step } from './step.ts';

export function pauseSteps(context: Context, tasks: readonly Task[]): readonly Step[] {
  const { execution, journal, search } = context;
  if (!execution.hasBudget('pause')) return [];
  return tasks
    .filter((task) => !task.isDown && !task.isPaused && isAmong(task.name, search.settings.pausing))
    .map((task) => ({
      ...context.step(task.name, 'pause', () => {
        journal.noteFault({ kind: 'pause', process: task.name });
        task.pause();
      }),
      budget: 'pause',
    }));
}

export const resumeStep = (context: Context, task: Task): Step =>
  context.step(task.name, 'resume', () => {
    context.journal.noteFault({ kind: 'resume', process: task.name });
    task.resume();
  });
