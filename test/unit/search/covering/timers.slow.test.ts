import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  each,
  invariant,
  type Property,
  type Spec,
  type SubjectOf,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { role, mutableRole, protocol, step, send, start, stop } = vocabulary<
  { kind: 'ping' },
  'node',
  'short' | 'long'
>();

type Definition = Partial<Parameters<typeof role<string>>[0]>;

/** One process, whose local state lists the timers that have fired. */
const modelOf = (definition: Definition) => {
  const node = role<string>({
    initial: () => '',
    timers: { short: (fired) => step(`${fired}s`), long: (fired) => step(`${fired}l`) },
    initialTimers: { short: 1, long: 3 },
    ...definition,
  });
  return protocol({ name: 'timed', roles: () => ({ node: { count: 1, role: node } }) });
};

type Subject = SubjectOf<ReturnType<typeof modelOf>>;

const never = (bad: string): Property<Subject> =>
  invariant(
    `never ${bad}`,
    each('node', (fired) => fired !== bad),
  );

const ANY = { about: 'timers', network: 'any' } as const;

const specOf = (definition: Definition, property: Property<Subject>, crash = 0): Spec =>
  spec(modelOf(definition), { ...ANY, properties: [property], faults: { crash, restart: crash } });

/** The kinds of the steps of the counterexample, or else the outcome. */
async function resultOf(one: Spec): Promise<string> {
  const { counterexample, outcome } = await check(one);
  return counterexample?.trace.steps.map(({ transition }) => transition.kind).join(' ') ?? outcome;
}

test('a long timer can fire before a short one, after exactly the ticks that it needs', async () => {
  expect(await resultOf(specOf({}, never('ls')))).toBe('tick tick tick timer timer');
  expect(await resultOf(specOf({}, never('s')))).toBe('tick timer');
});

test('a timer fires once, and ticks add neither states nor warnings', async () => {
  const one = specOf({ initialTimers: { short: 150, long: 1000 } }, never('ss'));
  expect(await check(one)).toMatchObject({
    outcome: 'holds',
    states: 1,
    diagnostics: [{ code: 'coverage-not-measured' }],
  });
});

test('a stopped timer does not fire, and a restarted one waits again', async () => {
  const after = (change: ReturnType<typeof stop>): Definition => ({
    timers: { short: () => step('s', change), long: (fired) => step(`${fired}l`) },
  });
  expect(await resultOf(specOf(after(stop('long')), never('sl')))).toBe('holds');
  expect(await resultOf(specOf(after(start('long', 4)), never('sl')))).toBe(
    'tick timer tick tick tick tick timer',
  );
});

test('a retransmission timer that restarts itself has finitely many states', async () => {
  const resending: Definition = {
    timers: {
      short: (fired, { self }) => step(fired, send(self, { kind: 'ping' }), start('short', 2)),
    },
    initialTimers: { short: 2 },
    on: { ping: () => step('p') },
  };
  expect(await resultOf(specOf(resending, never('p')))).toBe('tick tick timer deliver');
  expect(await resultOf(specOf(resending, never('pp')))).toBe('holds');
});

test('only a durable timer fires after a crash', async () => {
  const afterCrash = (durableTimers: readonly ('short' | 'long')[]) =>
    resultOf(specOf({ recover: () => step('r'), durableTimers }, never('rs'), 1));
  expect(await afterCrash([])).toBe('holds');
  expect(await afterCrash(['long'])).toBe('holds');
  expect(await afterCrash(['short'])).toBe('crash restart tick timer');
});

test('the counterexample of a timer that throws ends when that timer is due', async () => {
  const throwing: Definition = { timers: { short: () => false, long: () => JSON.parse('') } };
  const { counterexample } = await check(specOf(throwing, never('s')));
  expect(counterexample?.property).toBe('no function throws an exception');
  expect(counterexample?.trace.steps.map(({ transition }) => transition.kind).join(' ')).toBe(
    'tick tick tick',
  );
});

describe('a function that reads a timer is rejected', () => {
  const swallow = (read: () => unknown) => {
    try {
      read();
    } catch {}
    return false as const;
  };

  test.each<[string, Definition]>([
    ['action "look"', { actions: { look: (_, { isRunning }) => isRunning('long') && step('x') } }],
    [
      'timer "short"',
      { timers: { short: (_, { remaining }) => step(`${remaining('long')}`), long: () => false } },
    ],
    [
      'handler "ping"',
      {
        initial: ({ self }) => step('', send(self, { kind: 'ping' })),
        on: { ping: (_, __, { remaining }) => remaining('long') === 2 && step('x') },
      },
    ],
    ['recover', { recover: (_, { isRunning }) => isRunning('long') && step('x') }],
    ['action "sly"', { actions: { sly: (_, { remaining }) => swallow(() => remaining('long')) } }],
  ])('%s', async (name, definition) => {
    await expect(check(specOf(definition, never('x'), 1))).rejects.toThrow(
      new RegExp(
        `^timed: ${name} of role node: network=any does not apply .* it reads timer "long"`,
      ),
    );
  });

  test('in a mutable role', async () => {
    const node = mutableRole({
      initial: () => ({ isEarly: false }),
      initialTimers: { long: 3 },
      timers: { long: () => {} },
      actions: {
        look: (state, { isRunning }) => {
          state.isEarly = isRunning('long');
        },
      },
    });
    const model = protocol({ name: 'timed', roles: () => ({ node: { count: 1, role: node } }) });
    await expect(check(spec(model, { ...ANY, properties: [] }))).rejects.toThrow(
      'it reads timer "long"',
    );
  });
});

test('a property that reads a timer is skipped', async () => {
  const isDue: Property<Subject> = invariant(
    'never has ticks left',
    each('node', (_, { self, world }) => !world.remaining(self, 'long')),
  );
  expect(await check(specOf({}, isDue))).toMatchObject({
    outcome: 'inconclusive',
    properties: [{ isSkipped: true, reason: 'it reads remaining' }],
  });
});

test('synchronous is rejected if there are timers, and has no effect otherwise', async () => {
  const synchronous = (definition: Definition) =>
    spec(modelOf(definition), { ...ANY, synchronous: true, properties: [never('ls')] });
  await expect(check(synchronous({}))).rejects.toThrow(
    'network=any cannot be combined with synchronous=true',
  );
  expect((await check(synchronous({}), { set: { synchronous: false } })).outcome).toBe('violated');
  expect(await resultOf(synchronous({ timers: {}, initialTimers: {} }))).toBe('holds');
});

test('isUp sees the moment between a crash and its restart', async () => {
  const upOnceFired = (fired: string): Property<Subject> =>
    invariant(
      'is up',
      each('node', (local, { self, world }) => local !== fired || world.isUp(self)),
    );
  expect(await resultOf(specOf({ durable: 'everything' }, upOnceFired('s'), 1))).toBe(
    'tick timer crash',
  );
  expect(await resultOf(specOf({}, upOnceFired('s'), 1))).toBe('holds');
});
