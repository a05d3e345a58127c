import { Map as ImmutableMap, Set as ImmutableSet, List, Record } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { findCachedRead } from '../../../../checker/search/purity/cached-reads.ts';
import { transitionSystemOf } from '../../../../checker/search/semantics/configured-system.ts';

class Account extends Record({ owner: 'Ann', sum: 3 }) {}

const START = {
  log: List([List([1, 2]), List([3])]),
  sums: [4, 5] as readonly number[],
  names: ImmutableSet(['a', 'b', 'c']),
  at: { owner: 'Ben', since: 7 },
  account: new Account(),
};

type State = typeof START;

/** A function that remembers its answers by a key. */
const remembering = (keyOf: (state: State) => unknown, answer: (state: State) => boolean) => {
  let known = ImmutableMap<unknown, boolean>();
  return (state: State): boolean => {
    const key = keyOf(state);
    known = known.has(key) ? known : known.set(key, answer(state));
    return known.get(key) === true;
  };
};

function readOf(holds: (state: State) => boolean): string | undefined {
  const model = system({ name: 'bank', define: () => behaviour(START, {}) });
  const bank = spec(model, { about: 'a bank', properties: [invariant('it is so', holds)] });
  const configuration = configure(bank, {});
  return findCachedRead(configuration, transitionSystemOf(configuration).initial[0]!);
}

test.each<[string, (state: State) => unknown, (state: State) => boolean]>([
  ['owner', ({ at }) => at.since, ({ at }) => at.owner === 'Ben'],
  ['sum', ({ account }) => account.owner, ({ account }) => account.sum === 3],
  ['the members of a collection', ({ log }) => log.size, ({ log }) => log.last()?.last() === 3],
  ['the members of a collection', ({ sums }) => sums.length, ({ sums }) => sums[0] === 4],
])('a cache whose key lacks a part of the state is found: %s', (field, keyOf, answer) => {
  expect(readOf(remembering(keyOf, answer))).toBe(
    `property "it is so" reads ${field} only in its first call`,
  );
});

test.each<[string, (state: State) => unknown, (state: State) => boolean]>([
  ['a List', ({ log }) => log, ({ log }) => log.flatten().reduce((a) => a + 1, 0) === 3],
  ['a text', ({ log }) => `${log}`, ({ log }) => log.every((one) => one.some((n) => n > 0))],
  ['a joined text', ({ names }) => names.join(), ({ names }) => names.toList().sort().size === 3],
  [
    'plain data',
    ({ log }) => log.toJS().join(),
    ({ log }) => log.groupBy((one) => one.size).size === 2,
  ],
  [
    'JSON',
    (all) => JSON.stringify(all),
    (all) => all.log.size + all.at.since + all.account.sum > 0,
  ],
  [
    'a Record',
    ({ account }) => account,
    ({ account }) => account.owner === 'Ann' && account.sum > 1,
  ],
  ['the fields', ({ at }) => Object.values(at).join(), ({ at }) => at.since > 1 && at.owner !== ''],
  ['an array', ({ sums }) => [...sums].join(), ({ sums }) => sums.map((n) => n + 1).length === 2],
  ['the object', ({ at }) => at, ({ at }) => at.since > 1],
])('a cache with a complete key is not reported: %s', (_, keyOf, answer) => {
  expect(readOf(remembering(keyOf, answer))).toBeUndefined();
});

test('a calculation that is done once is not reported', () => {
  let primes: readonly number[] | undefined;
  expect(
    readOf(({ at }) => {
      primes ??= [2, 3, 5, 7];
      return primes.includes(at.since);
    }),
  ).toBeUndefined();
});
