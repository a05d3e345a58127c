import { List, Map, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  observe,
  type ProcessId,
  processes,
  type Spec,
  type SubjectOf,
  spec,
  system,
  value,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

/** The result of both engines: the number of states, and the length of the counterexample to the only property. */
async function verdictOf(about: Spec) {
  const [fast, reference] = await Promise.all(
    (['fast', 'reference'] as const).map(async (engine) => {
      const options = searching('bfs', { engine, keepGoing: true });
      const { states, properties } = await checkConfiguration(configure(about), options);
      return { states, steps: properties[0]?.path?.steps.length };
    }),
  );
  expect(fast).toEqual(reference);
  return fast;
}

const counted = (holds: boolean) => [invariant('it is so', () => holds)];

test('-0 is 0 everywhere in a state: one state', async () => {
  const Point = Record({ x: 0 });
  const start = { list: List([0]), map: Map([['a', List([Point()])]]), keys: Map([[0, 'a']]) };
  const mirror = system({
    name: 'mirror',
    define: () =>
      behaviour(start, {
        list: ({ list }) => ({ list: list.map((x) => -x) }),
        map: ({ map }) => ({ map: map.map((all) => all.map((one) => one.set('x', -one.x))) }),
        keys: ({ keys }) => ({ keys: keys.mapKeys((x) => -x) }),
      }),
  });
  const properties = [
    invariant<SubjectOf<typeof mirror>>('one divided by it is above zero', ({ list, map, keys }) =>
      [list.first(), map.get('a')?.first()?.x, keys.keySeq().first()].every((x) => 1 / x! > 0),
    ),
  ];
  expect(await verdictOf(spec(mirror, { about: 'a mirror', properties }))).toEqual({ states: 1 });
});

test('similar values are distinguished: 16 and the initial state', async () => {
  const [one] = processes('one', 1);
  const alike: readonly unknown[] = [
    ...[['a', 'b'], ['a,b'], ['a","b'], List(['a', 'b']), Set(['a', 'b']), '["a","b"]'],
    ...[Map([['1', 2]]), Map([[1, 2]]), Map([[1n, 2]]), { 1: 2 }],
    ...[{ a: undefined }, {}, Map(), value({})],
    ...[one, 'one'],
  ];
  const holder = system({
    name: 'holder',
    define: () =>
      behaviour<{ held: unknown }>(
        { held: 0 },
        { hold: ({ held }) => held === 0 && alike.map((other) => ({ held: other })) },
      ),
  });
  const verdict = await verdictOf(spec(holder, { about: 'holds', properties: counted(true) }));
  expect(verdict).toEqual({ states: 17 });
});

test('copies of a map of accounts do not change: 35 states', async () => {
  const accounts = processes('account', 3);
  const balances = Map(accounts.map((one): [ProcessId, number] => [one, 0]));
  const bank = system({
    name: 'bank',
    define: () =>
      behaviour(
        { balances, copies: List<typeof balances>() },
        {
          deposit: forEach(
            accounts,
            ({ balances: now }, one) => now.get(one) === 0 && { balances: now.set(one, 1) },
          ),
          copy: ({ balances: now, copies }) => copies.isEmpty() && { copies: copies.push(now) },
        },
      ),
  });
  // Each account is empty, filled after the copy, or before it: 27 states; and 8 without a copy.
  const properties = counted(true);
  expect(await verdictOf(spec(bank, { about: 'a bank', properties }))).toEqual({ states: 35 });
});

const { role, protocol, step, sendAll } = vocabulary<{ readonly kind: 'hello' }, 'lamp'>();
interface Lamp {
  readonly isOn: boolean;
  readonly presses: number;
}

/** Lamps that are on or off initially, and are pressed at most once. */
const lamps = protocol({
  name: 'lamps',
  roles: () => ({
    lamp: {
      count: 3,
      symmetric: true,
      role: role<Lamp>({
        initial: () => [true, false].map((isOn) => step({ isOn, presses: 0 })),
        actions: {
          press: ({ isOn, presses }) => presses < 1 && step({ isOn: !isOn, presses: presses + 1 }),
        },
      }),
    },
  }),
});

test('symmetric processes may start in several ways: 4 states each, 20 orbits of three', async () => {
  const configuration = configure(spec(lamps, { about: 'lamps', properties: counted(true) }));
  const result = await checkConfiguration(configuration, searching('bfs', { symmetry: true }));
  expect(result).toMatchObject({ states: 20, symmetry: { unreduced: 64, isProven: true } });
});

test('the initial history depends on the initial states', async () => {
  const observed = observe(lamps, {
    initial: ({ lamp }) => lamp.count(({ isOn }) => isOn),
    note: { lamp: (_, { isOn }) => (isOn ? 1 : -1) },
    record: (lit: number, change: number) => lit + change,
  });
  const properties = [
    invariant<SubjectOf<typeof observed>>(
      'it knows how many are on',
      ({ lamp }, { history }) => history === lamp.count(({ isOn }) => isOn),
    ),
  ];
  const verdict = await verdictOf(spec(observed, { about: 'lamps', properties }));
  expect(verdict).toEqual({ states: 64 });
});

test('a ring of processes is not symmetric', async () => {
  const ring = protocol({
    name: 'ring',
    roles: () => ({
      lamp: {
        count: 3,
        symmetric: true,
        role: role<number>({
          initial: () => 0,
          actions: {
            greet: (at, { self, all }) => {
              const ids = all('lamp');
              const next = ids[(ids.indexOf(self) + 1) % ids.length]!;
              return at === 0 && step(1, sendAll([next], { kind: 'hello' }));
            },
          },
        }),
      },
    }),
  });
  const configuration = configure(spec(ring, { about: 'a ring', properties: [] }));
  await expect(
    checkConfiguration(configuration, searching('bfs', { symmetry: true })),
  ).rejects.toThrow(
    'ring: action "greet" of role lamp treats lamp-1, lamp-2 and lamp-3 differently',
  );
});
