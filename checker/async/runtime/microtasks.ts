/** Drains the microtask queue synchronously, so that Holds can run async code up to its next wait within a single step. */

import { runJobs, withFallbackPromises } from './fallback-promise.ts';

/** Runs the tick queue and the microtasks, as Node.js does between two callbacks. No public function can run them synchronously. */
const tick: (() => void) | undefined = Reflect.get(globalThis.process ?? {}, '_tickCallback');

/**
 * Runs ticks and microtasks until none is left.
 * @param onError gets each exception that escapes from one of them
 */
export function settle(onError: (error: unknown) => void): void {
  if (tick === undefined) {
    runJobs(onError);
    return;
  }
  let isSettled = false;
  Promise.resolve().then(() => {
    isSettled = true;
  });
  for (let isOver = false; !isOver; ) {
    try {
      tick();
      isOver = true;
    } catch (error) {
      onError(error);
    }
  }
  if (!isSettled)
    throw new Error('Async code must be run from a macrotask, not from a promise callback.');
}

/** Runs a function so that `drainMicrotasks` can settle its promises. */
export const settling: <Result>(run: () => Result) => Result =
  tick === undefined ? withFallbackPromises : (run) => run();
