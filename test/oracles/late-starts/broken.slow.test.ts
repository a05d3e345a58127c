/** The table of `broken.test.ts` for snapshots, whose search costs several times as much. */

import { expect, test } from 'vitest';
import { countUntilViolation } from '../../unit/async/counts.ts';
import { BROKEN, specOfProgram } from './specs.ts';

test.each<[keyof typeof BROKEN, number]>([
  ['batchLogger', 50],
  ['circuitBreaker', 46],
  ['idleWorker', 69],
  ['idempotencyKey', 343],
  ['priceCache', 51],
  ['autosave', 51],
  ['retriedPayment', 51],
  ['overtakenAttempt', 114],
  ['leakedConnection', 36],
  ['heartbeat', 79],
  ['deadlineAfterBackoff', 59],
  ['poolOfOne', 67],
  ['lifetimeInMemory', 16],
  ['countedFromResponse', 19],
  ['betweenHiddenLifetimes', 47],
  ['betweenStoredExpiries', 21],
  ['sunday', 41],
])('%s is violated after %i states', async (name, count) => {
  const subject = specOfProgram(BROKEN[name], { isFixed: false, isLive: false });
  expect(await countUntilViolation(subject)).toBe(count);
});
