/** With live fakes, the default settings find the timing bugs of everyday programs. A missing wait shows as a pass, or else in the count. */

import { expect, test } from 'vitest';
import { countUntilViolation } from '../../unit/async/counts.ts';
import { BROKEN, specOfProgram } from './specs.ts';

test.each<[keyof typeof BROKEN, number]>([
  ['batchLogger', 13],
  ['debouncedSave', 9],
  ['circuitBreaker', 17],
  ['idleWorker', 15],
  ['priceCache', 18],
  ['autosave', 9],
  ['retriedPayment', 3],
  ['overtakenAttempt', 9],
  ['leakedConnection', 4],
  ['heartbeat', 17],
  ['deadline', 6],
  ['deadlineAfterBackoff', 6],
  ['poolOfOne', 9],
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
