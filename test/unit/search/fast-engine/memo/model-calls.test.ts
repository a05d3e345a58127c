import { expect, test } from 'vitest';
import { ModelCalls } from '../../../../../checker/search/fast-engine/memo/model-calls.ts';

const called = { location: 'clock: action "tick"', keyOf: String };

/** Calls a function until it is rejected, at most `maxCalls` times. */
function callsUntilRejected(run: () => number, maxCalls: number): number {
  const calls = new ModelCalls(new Map());
  for (let call = 1; call <= maxCalls; call++)
    try {
      calls.call(called, run, () => 'a state');
    } catch (error) {
      expect(String(error)).toContain('returned different results for the same input');
      return call;
    }
  return maxCalls;
}

test('a function that turns impure after many calls is still found', () => {
  let runs = 0;
  const late = () => (++runs > 2000 ? runs : 0);
  expect(callsUntilRejected(late, 3000)).toBeLessThan(2000);
});

test('a pure function runs three times in almost every call, and the budget pays for one', () => {
  const calls = new ModelCalls(new Map());
  let runs = 0;
  const pure = () => Math.sign(++runs);
  for (let call = 0; call < 10_000; call++) calls.call(called, pure, String);
  // The first 64 calls try one more copy, and pay for all.
  expect(runs).toBe(30_000 + 64);
  expect(calls.budget.runs).toBe(10_000 + 2 * 64);
  expect(calls.runs).toBe(10_000);
});

test('after the first calls a non-empty result is still tested if the function has returned few of them', () => {
  const calls = new ModelCalls(new Map(), { total: 10, perFunction: 1024 });
  const called = { location: 'clock: action "ring"', keyOf: String };
  let runs = 0;
  for (let call = 0; call < 10_000; call++) calls.call(called, () => []);
  expect(calls.sampled).toEqual([called.location]);
  expect(() => calls.call(called, () => [++runs])).toThrow('returned different results');
});

test('a function is named as the slow one only if it stands out', () => {
  const calls = new ModelCalls(new globalThis.Map());
  const call = (location: string) => calls.call({ location, keyOf: String }, () => true);
  for (const location of ['types', 'send', 'receive']) call(location);
  expect(calls.hottestIn(1)).toBeUndefined();
  for (const location of ['send', 'send']) call(location);
  expect(calls.hottestIn(1)?.location).toBe('send');
});
