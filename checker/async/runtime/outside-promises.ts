/** Diagnoses a task that is stuck on a promise that Holds does not control, and finds the source line at which it waits. */

import { ModelError } from '../../language/errors.ts';
import { callerLocation } from '../../language/findings/stack.ts';
import { abandonRecentCode } from './async-resources.ts';
import { locationSuffix } from './real-operations.ts';
import { builtIn } from './shared.ts';

/** An `await` or a `then` whose promise has not settled. */
interface Wait {
  /** Whether the promise existed before the replay. */
  readonly isOutside: boolean;
  readonly locate: ReturnType<typeof callerLocation>;
}

/** The waits that are left after `replay` has rerun the task, oldest first. This captures a stack for each promise, so it is slow. */
function waitsAfter(replay: () => unknown): readonly Wait[] {
  const created = new WeakSet<object>();
  const waits = new Map<object, Wait>();
  const stop = builtIn?.('node:v8').promiseHooks.createHook({
    init(promise, parent) {
      created.add(promise);
      if (parent !== undefined)
        waits.set(promise, { isOutside: !created.has(parent), locate: callerLocation() });
    },
    before: (promise) => void waits.delete(promise),
  });
  try {
    replay();
  } catch (error) {
    // The caller already has this error from an earlier replay.
    if (!(error instanceof ModelError)) throw error;
  } finally {
    stop?.();
  }
  return [...waits.values()];
}

/**
 * Replays a task that can make no more progress, to find out whether it is deadlocked or waits for something outside of the search.
 * @throws ModelError if it waits for a promise that it did not create
 */
export function rejectOutsidePromises(task: string, replay: () => unknown): void {
  const wait = waitsAfter(replay).find(({ isOutside }) => isOutside);
  if (wait === undefined) return;
  abandonRecentCode();
  throw new ModelError(
    `${task} waits${locationSuffix(wait.locate())} for a promise that was created outside the task, which Holds cannot control. Create it inside the task, or load its module with freshModules. If you await it before the check instead, a pass says nothing about races with that work.`,
  );
}

/** Adds the location at which the task waits to an error whose stack had none of the user's code. */
export function withWaitLocation(error: ModelError, replay: () => unknown): ModelError {
  const location = waitsAfter(replay)
    .findLast(({ locate }) => locate() !== undefined)
    ?.locate();
  abandonRecentCode();
  return location === undefined
    ? error
    : new ModelError(`${error.message} The task waits${locationSuffix(location)}.`);
}
