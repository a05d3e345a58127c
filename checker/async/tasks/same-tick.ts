/**
 * A Redis client resolves all replies of one read from its socket together, so their continuations interleave at every `await`. Both
 * executors have a step that delivers two replies in this way.
 */

/** The generations of microtasks that are attributed to their own reply. Later ones are attributed to the second reply. */
const GENERATIONS = 32;

/**
 * Call this before each of the two replies is delivered. Microtasks run in the order of their creation, so `enter` then runs before each
 * generation of that reply's continuations, and can note the server request to which they belong.
 */
export async function beforeContinuations(enter: () => void): Promise<void> {
  for (let generation = 0; generation < GENERATIONS; generation++) {
    enter();
    await undefined;
  }
}

/** Follows the description of the second reply. */
export const SAME_TICK = ', both replies arrive in one tick';
