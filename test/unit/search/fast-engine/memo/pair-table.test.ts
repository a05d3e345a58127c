import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  firstOf,
  internPair,
  pairInterner,
  secondOf,
} from '../../../../../checker/search/fast-engine/memo/pair-interner.ts';
import {
  findPair,
  pairTable,
  setPair,
} from '../../../../../checker/search/fast-engine/memo/pair-table.ts';

const pairs = fc.array(fc.tuple(fc.nat(40), fc.nat(2 ** 31 - 1)), { maxLength: 400 });

test('a pair table returns the stored values, and -1 for other pairs', () => {
  fc.assert(
    fc.property(pairs, (all) => {
      const table = pairTable();
      const oracle = new Map<string, number>();
      for (const [first, second] of all) {
        expect(findPair(table, first, second)).toBe(oracle.get(`${first} ${second}`) ?? -1);
        if (oracle.has(`${first} ${second}`)) continue;
        oracle.set(`${first} ${second}`, oracle.size);
        setPair(table, first, second, oracle.size - 1);
      }
      for (const [first, second] of all) {
        expect(findPair(table, first, second)).toBe(oracle.get(`${first} ${second}`));
        expect(findPair(table, first + 50, second)).toBe(-1);
      }
    }),
  );
});

test('a pair interner numbers pairs in order of insertion', () => {
  fc.assert(
    fc.property(pairs, (all) => {
      const interner = pairInterner();
      const ids = all.map(([first, second]) => internPair(interner, first, second));
      expect(interner.ids.size).toBe(new Set(all.map(String)).size);
      for (const [index, id] of ids.entries()) {
        expect([firstOf(interner, id), secondOf(interner, id)]).toEqual(all[index]);
      }
    }),
  );
});

test('many pairs with one first id do not slow down the look-up of others', () => {
  const table = pairTable();
  for (let second = 0; second < 20_000; second++) setPair(table, 0, second, second);
  for (let first = 1; first < 20_000; first++) setPair(table, first, first, first);
  // The longest cluster of occupied entries bounds the length of a probe sequence.
  const { data } = table.rows;
  let longest = 0;
  for (let at = 0, run = 0; at < data.length; at += 4) {
    run = data[at]! >= 0 ? run + 1 : 0;
    longest = Math.max(longest, run);
  }
  expect(longest).toBeLessThan(1000);
});
