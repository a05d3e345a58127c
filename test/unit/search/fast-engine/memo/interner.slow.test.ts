import fc from 'fast-check';
import { List, Map, OrderedSet, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import { canonicalKey } from '../../../../../checker/language/values/canonical-key.ts';
import { value } from '../../../../../checker/language/values/value.ts';
import { Interner } from '../../../../../checker/search/fast-engine/memo/interner.ts';
import { runs } from '../../../../support/samples.ts';

/** Few different members, so that many sets are equal or differ by one. */
const member = fc.oneof(
  fc.constantFrom(0, -0, 1, '1', null, undefined, Number.NaN),
  fc.constantFrom(1, 2).map((term) => value({ term })),
  fc.array(fc.nat(2), { maxLength: 2 }).map((all) => Set(all)),
);
const collection = fc
  .tuple(fc.constantFrom(Set, OrderedSet, List), fc.array(member, { maxLength: 4 }))
  .map(([of, members]) => of<unknown>(members));

test('two collections have one id exactly if they have one canonical key', () => {
  fc.assert(
    fc.property(fc.array(collection, { minLength: 10, maxLength: 40 }), (all) => {
      const interner = new Interner();
      const ids = all.map((one) => interner.idOf(one));
      for (const [at, one] of all.entries())
        for (const [other, id] of ids.entries())
          expect(id === ids[at]).toBe(canonicalKey(one) === canonicalKey(all[other]));
    }),
    { numRuns: runs(100) },
  );
});

const RECORDS = [Record<{ a: unknown }>({ a: 0 }), Record<{ a: unknown }>({ a: 0 })] as const;

const BUILDERS: readonly ((a: unknown, b: unknown) => unknown)[] = [
  (a) => [a],
  (a, b) => [a, b],
  (a, b) => List([a, b]),
  (a) => ({ a }),
  (a, b) => ({ a, b }),
  (a, b) => ({ b, a }),
  (a, b) => Object.assign(Object.create(null), { a, b }),
  (a, b) => Map({ a, b }),
  (a, b) => Map({ b, a }),
  (a) => value({ a }),
  ...RECORDS.map((create) => (a: unknown) => create({ a })),
];

const nestedOf = (child: fc.Arbitrary<unknown>) =>
  fc.tuple(fc.constantFrom(...BUILDERS), child, child).map(([build, a, b]) => build(a, b));
const leaf = fc.constantFrom<unknown>(0, -0, 'a');
const nested = nestedOf(fc.oneof(leaf, nestedOf(leaf)));

test('nested values have one id exactly if they have one key, and the first keeps its order', () => {
  const interner = new Interner();
  const ids = new globalThis.Map<string, number>();
  for (const one of fc.sample(nested, { numRuns: 3000 })) {
    const key = canonicalKey(one);
    const id = interner.idOf(one);
    expect(id).toBe(ids.get(key) ?? ids.size);
    if (!ids.has(key)) expect(JSON.stringify(interner.valueOf(id))).toBe(JSON.stringify(one));
    ids.set(key, id);
  }
});

test('equal parts stay distinct objects, however many values there are', () => {
  const interner = new Interner();
  for (let n = 0; n < 2000; n++) interner.idOf([{ job: { id: 1 }, n }]);
  const id = interner.idOf([{ job: { id: 1 } }, { job: { id: 1 }, n: -1 }]);
  const [first, second] = Object(interner.valueOf(id));
  expect(first.job).not.toBe(second.job);
});

test('a frozen value keeps its meaning in two interners', () => {
  const [one, other] = [new Interner(), new Interner()];
  const stored = one.valueOf(one.idOf(['a']));
  expect([one.idOf(stored), other.idOf(['b']), other.idOf(stored), one.idOf(stored)]).toEqual([
    0, 0, 1, 0,
  ]);
});
