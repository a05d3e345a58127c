import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  observe,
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
