import { expect, test } from 'vitest';
import { VisitedSet } from '../../../../../checker/search/engine/fast/search/visited-set.ts';

/** Bits without a pattern. */
function scattered(number: number): number {
  const hash = Math.imul(number ^ (number >>> 15), 0x2c1b3c6d);
  return Math.imul(hash ^ (hash >>> 12), 0x297a2d39) ^ (hash >>> 15);
}

/** The keys of some numbers, all different, four integers for each. */
const keysOf = (numbers: readonly number[]): Int32Array =>
  Int32Array.from(numbers.flatMap((one) => [0, 1, 2, 3].map((lane) => scattered(4 * one + lane))));

/** Adds the keys of some numbers. Returns those that were new. */
function addedTo(set: VisitedSet, numbers: readonly number[]): readonly number[] {
  const fresh = new Int32Array(numbers.length);
  const count = set.add(keysOf(numbers), fresh);
  return [...fresh.subarray(0, count)].map((at) => numbers[at]!);
}

const from = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);

test('each fingerprint is new once, even within one call and while the set grows and is split', () => {
  const set = new VisitedSet(2 ** 22);
  const known = new Set<number>();
  for (let first = 0; first < 1_500_000; first += 20_000) {
    const numbers = [...from(first, 20_000), ...from(Math.floor(first / 2), 5000), first + 7];
    const expected = numbers.filter((one) => !known.has(one) && known.add(one));
    expect(addedTo(set, numbers)).toEqual(expected);
  }
  expect(addedTo(set, from(0, 100_000))).toEqual([]);
  expect(set.bytes / known.size).toBeLessThan(25);
});

test('fingerprints that differ in one of 91 bits are different', () => {
  const set = new VisitedSet();
  const key = (low: bigint, high: bigint) => new Int32Array(BigUint64Array.of(low, high).buffer);
  const [low, high] = [0x0123456789abcdefn, 0xfedcba9876543210n];
  const isNew = (one: Int32Array) => set.add(one, new Int32Array(1)) === 1;
  expect(isNew(key(low, high))).toBe(true);
  for (let bit = 0n; bit < 64n; bit++) expect(isNew(key(low ^ (1n << bit), high))).toBe(true);
  for (let bit = 37n; bit < 64n; bit++) expect(isNew(key(low, high ^ (1n << bit)))).toBe(true);
  expect(isNew(key(low, high))).toBe(false);
});
