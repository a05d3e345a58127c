/** Finds the task that issued a statement which waited in a connection pool, so that a trace attributes the statement correctly. */

import { currentOwner } from '../runtime/live-context.ts';
import { builtIn } from '../runtime/shared.ts';
import { Task } from './task.ts';

/**
 * Delivers a response, and reports the task that has awaited it. A pool sends a queued statement in the async context of the task that
 * has freed the connection, so only the response shows who has issued it.
 * @param onFound is called before that task can have ended
 */
export async function findIssuingTask(deliver: () => void, onFound: (task: Task) => void) {
  const resumedOwners: unknown[] = [];
  let settledCount = 0;
  const stop = builtIn?.('node:v8').promiseHooks.createHook({
    settled: () => void settledCount++,
    before: () => void resumedOwners.push(currentOwner()),
  });
  deliver();
  // A pool hands the connection to the next task before it passes the result on.
  const index = settledCount > 1 ? -1 : 0;
  await undefined;
  stop?.();
  const task = resumedOwners.filter((owner) => owner instanceof Task).at(index);
  if (task !== undefined) onFound(task);
}
