import { expect, test } from 'vitest';
import { VisitedSet } from '../../../../../checker/search/fast-engine/core/visited-set.ts';

/** A hash of a number. */
function hashOf(number: number): number {
  const hash = Math.imul(number ^ (number >>> 15), 0x2c1b3c6d);
  return Math.imul(hash ^ (hash >>> 12), 0x297a2d39) ^ (hash >>> 15);
}

/** The fingerprints of some numbers, all different, four integers for each. */
const fingerprintsOf = (numbers: readonly number[]): Int32Array =>
  Int32Array.from(numbers.flatMap((one) => [0, 1, 2, 3].map((lane) => hashOf(4 * one + lane))));

/** Adds the fingerprints of some numbers. Returns those that were new. */
function addAll(set: VisitedSet, numbers: readonly number[]): readonly number[] {
  const fresh = new Int32Array(numbers.length);
  const count = set.add(fingerprintsOf(numbers), fresh);
  return [...fresh.subarray(0, count)].map((at) => numbers[at]!);
}

const from = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);

test('each fingerprint is new once, even within one call and while the set grows and is split', () => {
  const set = new VisitedSet(2 ** 22);
  const known = new Set<number>();
  for (let first = 0; first < 1_500_000; first += 20_000) {
    const numbers = [...from(first, 20_000), ...from(Math.floor(first / 2), 5000), first + 7];
    const expected = numbers.filter((one) => !known.has(one) && known.add(one));
    expect(addAll(set, numbers)).toEqual(expected);
  }
  expect(addAll(set, from(0, 100_000))).toEqual([]);
  expect(set.bytes / known.size).toBeLessThan(25);
});
