/** With live fakes, the default settings find the timing bugs of everyday programs. A missing wait shows as a pass, or else in the count. */

import { expect, test } from 'vitest';
import { countUntilViolation } from '../../unit/async/counts.ts';
import { BROKEN, specOfProgram } from './specs.ts';

test.each<[keyof typeof BROKEN, number]>([
  ['batchLogger', 23],
  ['debouncedSave', 13],
  ['circuitBreaker', 20],
  ['idleWorker', 20],
  ['priceCache', 19],
  ['autosave', 13],
  ['retriedPayment', 4],
  ['overtakenAttempt', 13],
  ['leakedConnection', 6],
  ['heartbeat', 31],
  ['deadline', 8],
  ['deadlineAfterBackoff', 8],
  ['poolOfOne', 15],
  ['lifetimeInMemory', 3],
  ['countedFromResponse', 4],
  ['betweenHiddenLifetimes', 4],
  ['betweenEndsThatAgree', 3],
  ['betweenStoredExpiries', 3],
  ['checkedBeforeSleep', 3],
  ['sunday', 16],
])('%s is violated after %i executions', async (name, count) => {
  const subject = specOfProgram(BROKEN[name], { isFixed: false, isLive: true });
  expect(await countUntilViolation(subject)).toBe(count);
});
