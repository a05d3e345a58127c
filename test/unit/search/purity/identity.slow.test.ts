import { List, Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  deadlockFree,
  each,
  eachPair,
  forEach,
  invariant,
  type ProcessId,
  type Property,
  processes,
  type SubjectOf,
  spec,
  stepInvariant,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'never' }, 'node'>();

/** The number of steps to a violation; undefined if there is none. */
async function stepsTo(one: ReturnType<typeof spec>): Promise<number | undefined> {
  const { properties } = await checkConfiguration(configure(one), searching('bfs'));
  return properties.find(({ status }) => status === 'violated')?.path?.steps.length;
}

test('local states that are process ids are compared by identity', async () => {
  const follows = protocol({
    name: 'follows',
    roles: () => ({
      node: {
        count: 3,
        role: role<ProcessId | null>({
          initial: () => null,
          actions: { follow: (at, { all }) => at === null && all('node').map((one) => step(one)) },
        }),
      },
    }),
  });
  const withOne = (property: Property<SubjectOf<typeof follows>>) =>
    stepsTo(spec(follows, { about: 'follows', properties: [property] }));
  const noneHimself = each<SubjectOf<typeof follows>, 'node'>(
    'node',
    (at, { self }) => at !== self,
  );
  const noneTheSame = eachPair<SubjectOf<typeof follows>, 'node'>(
    'node',
    (one, other) => one === null || one !== other,
  );
  expect(await withOne(invariant('nobody follows himself', noneHimself))).toBe(1);
  expect(await withOne(invariant('no two follow the same', noneTheSame))).toBe(2);
});

describe('a property that compares other local states by identity is rejected', () => {
  const State = Record({ at: 'idle' });
  const BROKEN = State({ at: 'broken' });
  const machines = protocol({
    name: 'machines',
    roles: () => ({
      node: {
        count: 2,
        role: role<ReturnType<typeof State>>({
          initial: () => State(),
          actions: { break: ({ at }) => at === 'idle' && step(BROKEN) },
        }),
      },
    }),
  });
  type Subject = SubjectOf<typeof machines>;

  test.each<[string, Property<Subject>]>([
    [
      'with a constant',
      invariant(
        'none is broken',
        each('node', (at) => at !== BROKEN),
      ),
    ],
    [
      'with each other',
      invariant(
        'no two are alike',
        eachPair('node', (a, b) => a !== b),
      ),
    ],
  ])('%s', async (_, property) => {
    await expect(
      stepsTo(spec(machines, { about: 'machines', properties: [property] })),
    ).rejects.toThrow('compare them with equals instead of ===');
  });
});

describe('a property that compares with a constant that never enters the state is rejected', () => {
  const IDLE = { kind: 'idle' };
  const MODES = { idle: Object.freeze({ kind: 'idle' }) };
  const CONFIG = { modes: { idle: { kind: 'idle' } } };
  const BY_NAME = new globalThis.Map([['idle', { kind: 'idle' }]]);
  class Mode {
    static readonly idle = { kind: 'idle' };
    readonly kind = 'busy';
  }
  const isIdle = (mode: { readonly kind: string }) => mode === IDLE;
  const machine = system({
    name: 'machine',
    define: () =>
      behaviour<{ readonly mode: { readonly kind: string } }>(
        { mode: { kind: 'busy' } },
        { rest: () => ({ mode: { kind: 'idle' } }), work: () => ({ mode: { kind: 'busy' } }) },
      ),
  });
  const never = (isSo: (mode: { readonly kind: string }) => boolean) =>
    invariant<SubjectOf<typeof machine>>('never idle', ({ mode }) => !isSo(mode));

  test.each([
    ['of its module', never((mode) => mode === IDLE)],
    ['that is a part of another', never((mode) => mode === MODES.idle)],
    ['that is deep in another', never((mode) => mode === CONFIG.modes.idle)],
    ['in a native Map', never((mode) => mode === BY_NAME.get('idle'))],
    ['of a class', never((mode) => mode === Mode.idle)],
    ['in another function', never(isIdle)],
    [
      'of a function around it',
      ((idle) => never((mode) => [idle].includes(mode)))(
        Object.freeze<{ readonly kind: string }>({ kind: 'idle' }),
      ),
    ],
  ])('%s', async (_, property) => {
    await expect(stepsTo(spec(machine, { about: '', properties: [property] }))).rejects.toThrow(
      'compare them with equals instead of ===',
    );
  });

  test('other objects of the module that look like a part of the state can still be changed', async () => {
    const counts: Readonly<{ [name: string]: unknown }> = { kind: 'idle' };
    const property = never((mode) => Object.keys(counts).length > 1 && mode.kind === 'idle');
    await stepsTo(spec(machine, { about: '', properties: [property] }));
    expect(Object.isFrozen(counts)).toBe(false);
  });

  test('but one that compares by fields is not', async () => {
    const property = never((mode) => mode === IDLE || mode.kind === IDLE.kind);
    expect(await stepsTo(spec(machine, { about: '', properties: [property] }))).toBe(1);
  });
});

describe('a function that looks for a new object, which is never found', () => {
  type Job = { readonly name: string };
  interface State {
    readonly array: readonly Job[];
    readonly list: List<Job>;
    readonly records: List<Job>;
  }
  const START: State = { array: [], list: List(), records: List() };
  /** A queue in which job number 80 is another one than all before. */
  const jobs = system({
    name: 'jobs',
    define: () =>
      behaviour(START, {
        add: ({ array, list, records }) => {
          const name = array.length === 80 ? 'last' : 'usual';
          return (
            array.length <= 80 && {
              array: [...array, { name }],
              list: list.push({ name }),
              records: records.push(value({ name })),
            }
          );
        },
      }),
  });
  const never = (isSo: (state: State) => boolean) =>
    stepsTo(
      spec(jobs, {
        about: 'jobs',
        properties: [invariant<SubjectOf<typeof jobs>>('never', (state) => !isSo(state))],
      }),
    );

  test.each<[string, (state: State) => boolean]>([
    ['array.includes', ({ array }) => array.includes({ name: 'last' })],
    ['array.indexOf', ({ array }) => array.indexOf({ name: 'last' }) >= 0],
    ['array.lastIndexOf', ({ array }) => array.lastIndexOf({ name: 'last' }) >= 0],
    ['includes of a new array', ({ list }) => [...list].includes({ name: 'last' })],
    [
      'includes of Records in an array',
      ({ records }) => [...records].includes(value({ name: 'last' })),
    ],
    ['list.includes', ({ list }) => list.includes({ name: 'last' })],
    ['list.contains', ({ list }) => list.contains({ name: 'last' })],
    ['list.indexOf', ({ list }) => list.indexOf({ name: 'last' }) >= 0],
  ])('is rejected: %s', async (_, isSo) => {
    await expect(never(isSo)).rejects.toThrow(
      /^jobs: property "never": searches for a new object with \w+, which compares by identity/,
    );
  });

  test.each<[string, (state: State) => boolean]>([
    ['some', ({ array }) => array.some(({ name }) => name === 'last')],
    ['a List of values', ({ records }) => records.includes(value({ name: 'last' }))],
    ['an item of its own', ({ array }) => array.length > 80 && array.includes(array[80]!)],
    [
      'identity, among objects that it has made itself',
      ({ array }) => {
        const [one, other] = [{ at: 0 }, { at: 0 }];
        return array.length > 80 && ![one].includes(other);
      },
    ],
  ])('is not, if it finds it by %s', async (_, isSo) => {
    expect(await never(isSo)).toBe(81);
  });
});

describe('maps whose keys are processes', () => {
  const all = processes('worker', 2);
  const stranger = processes('stranger', 1)[0]!;
  const idle = Map(all.map((one): [ProcessId, string] => [one, 'idle']));

  test('a map in which nothing changed is the same object, so an action can ask for that', async () => {
    const busy = system({
      name: 'busy',
      define: () =>
        behaviour(
          { at: idle },
          {
            begin: forEach(all, ({ at }, worker) => {
              const next = at.set(worker, 'busy');
              return next !== at && { at: next };
            }),
            end: ({ at }) => {
              const next = at.delete(stranger);
              return next !== at && { at: next };
            },
          },
        ),
    });
    const properties = [
      deadlockFree<SubjectOf<typeof busy>>('never stuck', { final: () => false }),
    ];
    expect(await stepsTo(spec(busy, { about: 'busy', properties }))).toBe(2);
  });

  test.each([
    ['would hold', (isSame: boolean, isCounted: boolean) => !isSame || !isCounted],
    ['would be violated', (isSame: boolean, isCounted: boolean) => isSame || !isCounted],
  ])(
    'a property of steps that compares them by identity, and %s, is rejected',
    async (_, holds) => {
      const counting = system({
        name: 'counting',
        define: () =>
          behaviour(
            { at: idle, n: 0 },
            {
              begin: forEach(
                all,
                ({ at }, one) => at.get(one) === 'idle' && { at: at.set(one, 'busy') },
              ),
              count: ({ n }) => n < 2 && { n: n + 1 },
            },
          ),
      });
      const property = stepInvariant<SubjectOf<typeof counting>>(
        'it counts alone',
        (before, after) => holds(before.at === after.at, before.n !== after.n),
      );
      await expect(
        stepsTo(spec(counting, { about: 'counting', properties: [property] })),
      ).rejects.toThrow(/counting: property "it counts alone" returned different results.*===/s);
    },
  );
});

test('a function that compares objects by identity in one late state is rejected', async () => {
  type Items = readonly { readonly at: number }[];
  const copying = system({
    name: 'copying',
    define: () =>
      behaviour<{ readonly own: Items; readonly copies: Items; readonly isSame: boolean }>(
        { own: [], copies: [], isSame: true },
        {
          make: ({ own }) =>
            own.length < 6 &&
            [0, 1].map((one) => ({ own: [...own, { at: own.length + 8 * one }] })),
          copy: ({ own, copies }) => {
            const next = own[copies.length];
            return next && { copies: [...copies, next] };
          },
          compare: ({ own, copies }) => copies.length === 6 && { isSame: own[5] === copies[5] },
        },
      ),
  });
  const property = invariant<SubjectOf<typeof copying>>('the same', ({ isSame }) => isSame);
  await expect(stepsTo(spec(copying, { about: '', properties: [property] }))).rejects.toThrow(
    /^copying: action "compare" returned different results.*===/s,
  );
});

test('the report of an impure function shows the state that it was given', async () => {
  const red = { is: 'red' };
  const lamp = system({
    name: 'lamp',
    define: () =>
      behaviour(
        { light: red, on: true },
        { turn: ({ light }) => ({ light: light === red ? { is: 'green' } : red }) },
      ),
  });
  const isRed = invariant<SubjectOf<typeof lamp>>('it is red', ({ light }) => light === red);
  const input = '\n  input: {light {is red}, on true}\n';
  await expect(stepsTo(spec(lamp, { about: 'action', properties: [] }))).rejects.toThrow(input);
  await expect(stepsTo(spec(lamp, { about: 'property', properties: [isRed] }))).rejects.toThrow(
    input,
  );
});
