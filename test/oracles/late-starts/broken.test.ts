/** With live fakes, the default settings find the timing bugs of everyday programs. A missing wait shows as a pass, or else in the count. */

import { expect, test } from 'vitest';
import { countUntilViolation } from '../../unit/async/counts.ts';
import { BROKEN, specOfProgram } from './specs.ts';

test.each<[keyof typeof BROKEN, number]>([
  ['batchLogger', 15],
  ['debouncedSave', 11],
  ['circuitBreaker', 20],
  ['idleWorker', 16],
  ['priceCache', 194],
  ['autosave', 11],
  ['retriedPayment', 3],
  ['overtakenAttempt', 9],
  ['leakedConnection', 4],
  ['heartbeat', 17],
  ['deadline', 6],
  ['deadlineAfterBackoff', 6],
  ['poolOfOne', 9],
  ['lifetimeInMemory', 126],
  ['countedFromResponse', 109],
  ['betweenHiddenLifetimes', 177],
  ['betweenEndsThatAgree', 159],
  ['betweenStoredExpiries', 146],
  ['checkedBeforeSleep', 125],
  ['sunday', 157],
])('%s is violated after %i executions', async (name, count) => {
  const subject = specOfProgram(BROKEN[name], { isFixed: false, isLive: true });
  expect(await countUntilViolation(subject)).toBe(count);
});
