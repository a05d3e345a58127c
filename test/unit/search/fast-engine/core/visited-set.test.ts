import { expect, test } from 'vitest';
import { VisitedSet } from '../../../../../checker/search/fast-engine/core/visited-set.ts';

test('fingerprints that differ in one of 91 bits are different', () => {
  const set = new VisitedSet();
  const fingerprint = (low: bigint, high: bigint) =>
    new Int32Array(BigUint64Array.of(low, high).buffer);
  const [low, high] = [0x0123456789abcdefn, 0xfedcba9876543210n];
  const isNew = (one: Int32Array) => set.add(one, new Int32Array(1)) === 1;
  expect(isNew(fingerprint(low, high))).toBe(true);
  for (let bit = 0n; bit < 64n; bit++)
    expect(isNew(fingerprint(low ^ (1n << bit), high))).toBe(true);
  for (let bit = 37n; bit < 64n; bit++)
    expect(isNew(fingerprint(low, high ^ (1n << bit)))).toBe(true);
  expect(isNew(fingerprint(low, high))).toBe(false);
});
