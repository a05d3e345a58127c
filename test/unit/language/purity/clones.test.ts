import fc from 'fast-check';
import { is, List, Map, OrderedMap, Record, Set, Stack } from 'immutable';
import { describe, expect, test } from 'vitest';
import { CloneCache, Cloner } from '../../../../checker/language/purity/clones.ts';
import { findImpurity } from '../../../../checker/language/purity/find-impurity.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../../checker/language/values/state-value.ts';
import { hasNewSeed, runs } from '../../../support/samples.ts';

const Pair = Record<{ left: Set<number>; right: List<Map<string, number>> }>({
  left: Set(),
  right: List(),
});

/** A value as states hold it. */
const frozen = <Value>(value: Value): Value => toStateValue(value);

test('a clone is equal, and unordered parts are reordered', () => {
  const { copyOf } = new CloneCache();
  const value = frozen(Pair({ left: Set([1, 2, 3]), right: List([Map({ a: 1, b: 2 })]) }));
  const copy = copyOf(value);
  expect(is(copy, value)).toBe(true);
  expect(canonicalKey(copy)).toBe(canonicalKey(value));
  expect(copy.left).not.toBe(value.left);
  expect([...copy.left]).toEqual([3, 2, 1]);
  expect(Object.keys(copyOf({ a: 1, b: 2 }))).toEqual(['b', 'a']);
  expect([...copyOf(OrderedMap({ a: 1, b: 2 })).keys()]).toEqual(['a', 'b']);
  expect(copyOf([1, [2, 3]])).toEqual([1, [2, 3]]);
});

test.each([new Cloner(), new CloneCache()])('no copy is the original', ({ copyOf }) => {
  const [One, array] = [Record({ a: 1 }), [1]];
  for (const value of [
    List(array),
    Set(array),
    Map({ a: 1 }),
    One(),
    { a: 1 },
    array,
    Stack(array),
  ])
    expect(copyOf(value)).not.toBe(value);
});

test('equal parts are one object in all clones', () => {
  const part = { a: 1, b: Set([1, 2]) };
  const value = frozen(List([part, part, { ...part }]));
  const { copyOf } = new CloneCache();
  const twin = copyOf(value);
  const [one, same, equal] = twin;
  expect([same, equal, copyOf(part)].every((other) => other === one)).toBe(true);
  expect(copyOf(value)).toBe(twin);
  const [first, second] = new Cloner().copyOf(value);
  expect(first).not.toBe(second);
  expect([canonicalKey(twin), canonicalKey(one)]).toEqual([
    canonicalKey(value),
    canonicalKey(part),
  ]);
});

test('a constant replaces an equal part, but not where its order would be that of a clone', () => {
  const [first, second] = [{ at: 'idle' }, { at: 'idle' }];
  const value = frozen({ mode: { at: 'idle' }, names: Set(['a', 'b']) });
  const twins = new CloneCache(new globalThis.Map([[canonicalKey(first), [first, second]]]));
  const { unshared: apart } = twins;
  expect(apart.copyOf(value).mode).not.toBe(first);
  expect(apart.constants).toBe(2);
  for (const [choice, constant] of [first, second].entries()) {
    const copy = twins.withConstants(choice).copyOf(value);
    expect(copy.mode).toBe(constant);
    expect([...copy.names]).toEqual(['a', 'b']);
  }
});

describe('a function that depends on the order of a set is found', () => {
  /** Why a function is refused in the first call that shows it. */
  const found = (run: (copier?: Cloner) => unknown) => {
    const twins = new CloneCache();
    const calls = Array.from({ length: 24 }, (_, call) =>
      findImpurity(run(), call, String, run, twins),
    );
    return calls.find((one) => one !== undefined)?.impurity;
  };
  const sizes = [2, 3, 4, 5, 6, 7, 8];
  const places = sizes.flatMap((size) =>
    Array.from({ length: size }, (_, place) => [place, size] as const),
  );

  test.each(places)('if it reads member %i of %i', (place, size) => {
    const members = Set(Array.from({ length: size }, (_, member) => member));
    const read = (copier?: Cloner) => [...(copier?.copyOf(members) ?? members)][place];
    expect(found(read)).toBe('order');
  });

  const orders = ['abcd', 'abdc', 'bdac', 'cadb', 'dbca', 'dcba'];
  test.each(orders)('if it only compares the order with %s', (order) => {
    const members = Set(['a', 'b', 'c', 'd']);
    const isInOrder = (copier?: Cloner) => (copier?.copyOf(members) ?? members).join('') === order;
    expect(found(isInOrder)).toBe('order');
  });

  test.each([5, 6, 7, 8])('if it only asks which of %i members is in the middle', (size) => {
    const members = Set(Array.from({ length: size }, (_, member) => member));
    const isLast = (copier?: Cloner) =>
      [...(copier?.copyOf(members) ?? members)][size >> 1] === size - 1;
    expect(found(isLast)).toBe('order');
  });

  test.each(['ab', 'ac', 'ad', 'bc', 'bd', 'cd'])(
    'in its only call with four members, if it asks whether %s come first',
    (two) => {
      const members = Set(['a', 'b', 'c', 'd']);
      const areFirst = (copier?: Cloner) =>
        (copier?.copyOf(members) ?? members).take(2).every((one) => two.includes(one));
      const different = findImpurity(areFirst(), 50, String, areFirst, new CloneCache());
      expect(different?.impurity).toBe('order');
    },
  );

  test('if it reads the next member of a ring', () => {
    const members = Set(['a', 'b', 'c']);
    const next = (copier?: Cloner) => {
      const ring = [...(copier?.copyOf(members) ?? members)];
      return ring[(ring.indexOf('a') + 1) % ring.length];
    };
    expect(found(next)).toBe('order');
  });
});

/** All orders of some items. */
const ordersOf = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.length < 2
    ? [items]
    : items.flatMap((first, at) =>
        ordersOf(items.toSpliced(at, 1)).map((others) => [first, ...others]),
      );

type Use = (members: Set<number>) => unknown;

/** Whether the answer for a set changes with its order: tried with all orders, and by `findImpurity` in a call that comes late. */
function judged(members: readonly number[], use: Use) {
  const run = (copier?: Cloner) => use((copier ?? new Cloner()).copyOf(frozen(Set(members))));
  return {
    depends: ordersOf(members).some((order) => String(use(Set(order))) !== String(run())),
    isRefused: findImpurity(run(), 1000, String, run, new CloneCache()) !== undefined,
  };
}

/** Uses of a set that may depend on its order: by a subset, a weight of each member, and a number. */
const USES: Readonly<
  globalThis.Record<string, (chosen: number, weights: readonly number[], at: number) => Use>
> = {
  find: (chosen) => (all) => all.find((one) => (chosen & (1 << one)) !== 0),
  'find last': (chosen) => (all) => all.findLast((one) => (chosen & (1 << one)) !== 0),
  first: () => (all) => all.first(),
  'first is': (_, __, at) => (all) => all.first() === at,
  get: (_, __, at) => (all) => [...all][at],
  'get is': (chosen, _, at) => (all) => (chosen & (1 << ([...all][at] ?? 0))) !== 0,
  take: (_, __, at) => (all) => [...all.take(at)].sort(),
  'index of': (chosen, _, at) => (all) => [...all].indexOf(chosen % (at + 1)),
  join: () => (all) => all.join(),
  'join some': (chosen) => (all) => all.filter((one) => (chosen & (1 << one)) !== 0).join(),
  'tie in maxBy': (_, weights) => (all) => all.maxBy((one) => weights[one]),
  'tie in minBy': (_, weights) => (all) => all.minBy((one) => weights[one]),
  'tie in sort': (_, weights, at) => (all) =>
    all
      .toList()
      .sortBy((one) => weights[one])
      .get(at),
};

test.each(Object.entries(USES))('%s: rejected exactly if any order changes it', (_, useOf) => {
  let dependent = 0;
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 6 }),
      fc.nat(63),
      fc.array(fc.nat(2), { minLength: 6, maxLength: 6 }),
      fc.nat(5),
      (size, chosen, weights, at) => {
        const members = Array.from({ length: size }, (_, member) => member);
        const { depends, isRefused } = judged(members, useOf(chosen, weights, at));
        if (depends) dependent++;
        expect(isRefused).toBe(depends);
      },
    ),
    { numRuns: runs(320) },
  );
  if (!hasNewSeed) expect(dependent).toBeGreaterThan(4);
});

test('of the sums of tenths that depend on the order, most are rejected', () => {
  const subsets = Array.from({ length: 1 << 9 }, (_, bits) =>
    Array.from({ length: 9 }, (_, at) => (at + 1) / 10).filter((_, at) => (bits >> at) & 1),
  );
  const sum: Use = (all) => all.reduce((total, one) => total + one, 0);
  const counts = [3, 4, 5, 6].map((size) => {
    const all = subsets.filter(({ length }) => length === size).map((one) => judged(one, sum));
    expect(all.every(({ depends, isRefused }) => depends || !isRefused)).toBe(true);
    const dependent = all.filter(({ depends }) => depends).length;
    return `${size}: ${all.filter(({ isRefused }) => isRefused).length} of ${dependent}`;
  });
  expect(counts).toMatchInlineSnapshot(`
    [
      "3: 53 of 53",
      "4: 94 of 109",
      "5: 100 of 124",
      "6: 76 of 84",
    ]
  `);
});

test('freezing reaches plain data inside collections', () => {
  const value = List([{ inner: [1, { deep: true }] }]);
  toStateValue(value);
  expect(() => value.get(0)?.inner.push(2)).toThrow(TypeError);
});

test('every version of a long List is frozen and normalised, whatever it shares with earlier ones', () => {
  const edit = fc.tuple(fc.constantFrom('push', 'unshift', 'set', 'slice'), fc.nat(), fc.boolean());
  const property = fc.property(fc.nat(1200), fc.array(edit), (size, edits) => {
    let list = frozen(List(Array.from({ length: size }, (_, value) => ({ value }))));
    for (const [method, position, isNegative] of edits) {
      const [index, item] = [position % (list.size + 1), { value: isNegative ? -0 : 1 }];
      if (method === 'slice') list = list.slice(index >> 2, list.size - (index >> 3));
      else list = method === 'set' ? list.set(index, item) : list[method](item);
      list = frozen(list);
      expect(list.every((each) => Object.isFrozen(each) && !Object.is(each.value, -0))).toBe(true);
    }
  });
  fc.assert(property, { numRuns: runs(120) });
});
