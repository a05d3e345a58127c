/** Drains the microtask queue synchronously, so that Holds can run async code up to its next wait within a single step. */

import { InternalError } from '../../language/errors.ts';
import { runJobs, withFallbackPromises } from './fallback-promise.ts';

/** Runs the tick queue and the microtasks, as Node.js does between two callbacks. No public function can run them synchronously. */
const tick: (() => void) | undefined = Reflect.get(globalThis.process ?? {}, '_tickCallback');

/**
 * Runs ticks and microtasks until none is left.
 * @param onError gets each exception that escapes from one of them
 */
export function drainMicrotasks(onError: (error: unknown) => void): void {
  if (tick === undefined) {
    runJobs(onError);
    return;
  }
  let hasRunMicrotask = false;
  Promise.resolve().then(() => {
    hasRunMicrotask = true;
  });
  for (let isDrained = false; !isDrained; ) {
    try {
      tick();
      isDrained = true;
    } catch (error) {
      onError(error);
    }
  }
  if (!hasRunMicrotask)
    throw new InternalError(
      'Async code must be run from a macrotask, not from a promise callback.',
    );
}

/** Runs a function so that `drainMicrotasks` can settle its promises. */
export const withDrainablePromises: <Result>(run: () => Result) => Result =
  tick === undefined ? withFallbackPromises : (run) => run();
