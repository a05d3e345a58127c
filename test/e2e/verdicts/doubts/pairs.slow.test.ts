// For each doubt that depends on more than a code, a model that must not pass beside a similar one that must.

import os from 'node:os';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  behaviour,
  calls,
  each,
  formula,
  invariant,
  linearizable,
  register,
  spec,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { expectVerdict } from '../expect-verdict.ts';

type Message =
  | { kind: 'beat' | 'put' | 'get' | 'done' }
  | { kind: 'got'; value: number }
  | { kind: 'pay'; amount: number; amuont?: number; tip?: number };
const { role, protocol, step, send, start } = vocabulary<
  Message,
  'client' | 'server',
  'beat' | 'lease'
>();

describe("a bound of the user's own under a latency", () => {
  const client = role<{ beats: number; edits: number }>({
    initial: () => step({ beats: 0, edits: 0 }, start('beat', 1)),
    timers: {
      beat: (me) =>
        step(
          { ...me, beats: (me.beats + 1) % 10 },
          send('server', { kind: 'beat' }),
          start('beat', 1),
        ),
    },
    actions: { edit: (me) => me.edits < 2 && step({ ...me, edits: me.edits + 1 }) },
  });
  const server = role({
    initial: () => step('held', start('lease', 4)),
    on: { beat: (me) => me === 'held' && step(me, start('lease', 4)) },
    timers: { lease: () => step('lapsed') },
  });
  const model = protocol({
    name: 'lease',
    roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
  });
  const lease = spec(model, {
    about: 'heartbeats keep a lease',
    synchronous: true,
    latency: { min: 0, max: 3 },
    bounds: {
      messages: atMostOverall('unlimited', (_, { inFlight }) => inFlight.size),
      beats: atMost('unlimited', 'client', ({ beats }) => beats),
      edits: atMost(1, 'client', ({ edits }) => edits),
    },
    properties: [
      invariant(
        'it never lapses',
        each('server', (at) => at !== 'lapsed'),
      ),
    ],
  });

  test('would hide a violation', async () => {
    await expectVerdict(lease, 'VIOLATED');
  });

  test.each([
    [{ messages: 2 }, 'the bound messages=2 pruned a step'],
    [
      { beats: 2 },
      'the bound beats=2 stopped the clock at tick 3, but the longest timer and delay need 7',
    ],
  ])('is UNTESTED if it stops the clock: %j', async (set, effect) => {
    expect(await expectVerdict(lease, 'UNTESTED', { set })).toContain(effect);
  });

  test.each([{ maxLatency: 1 }, { maxLatency: 1, beats: 6 }])(
    'holds if it leaves enough time: %j',
    async (set) => {
      await expectVerdict(lease, 'HOLDS', { set });
    },
  );
});

describe.each(['history', 'monitor'] as const)('a kind of call, with keep: %s', (keep) => {
  const client = role<{ at: number; value: number }>({
    initial: () => step({ at: 0, value: 0 }, send('server', { kind: 'put' })),
    on: {
      done: (me) => step({ ...me, at: 1 }, send('server', { kind: 'get' })),
      got: (_, { value }) => step({ at: 2, value }),
    },
  });
  /** @param stored the value that a read finds after the write of 1 */
  const storeWith = (stored: number) => {
    const server = role({
      initial: () => 0,
      on: {
        put: () => step(stored, send('client', { kind: 'done' })),
        get: (value) => step(value, send('client', { kind: 'got', value })),
      },
    });
    const model = calls(
      protocol({
        name: 'store',
        roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
      }),
      {
        object: register(0),
        keep,
        clients: {
          client: {
            invoked: (before, after) =>
              before === undefined
                ? { kind: 'write', value: 1 }
                : after.at === 1 && { kind: 'read' },
            answered: (_, after) => (after.at === 1 ? 'ok' : after.value || undefined),
          },
        },
      },
    );
    return spec(model, {
      about: 'a register',
      properties: [linearizable('it is a register', model)],
    });
  };

  test('is UNTESTED if answered turns its only response into undefined', async () => {
    expect(await expectVerdict(storeWith(0), 'UNTESTED')).toContain('[call-never-answered: read]');
  });

  test('holds if it is answered', async () => {
    await expectVerdict(storeWith(1), 'HOLDS');
  });
});

test.each([
  ['take', 'UNTESTED'],
  ['clear', 'HOLDS'],
] as const)('an unanswered %s that blocks in the initial state gives %s', async (kind, verdict) => {
  const { role, protocol, step } = vocabulary<never, 'client'>();
  const client = role<number>({
    initial: () => 0,
    actions: { next: (at) => at < 2 && step(at + 1) },
  });
  const model = calls(
    protocol({ name: 'slot', roles: () => ({ client: { count: 1, role: client } }) }),
    {
      object: {
        name: 'slot',
        initial: 0,
        apply: (value: number, call: { kind: 'put' | 'take' | 'clear' }) => {
          if (call.kind === 'put') return [1, 'ok'] as const;
          return value === 0 ? undefined : ([0, call.kind === 'take' ? value : 'ok'] as const);
        },
      },
      clients: {
        client: {
          invoked: (_, at) => at > 0 && { kind: at === 1 ? 'put' : kind },
          answered: (_, at) => (at === 2 ? 'ok' : undefined),
        },
      },
    },
  );
  await expectVerdict(
    spec(model, { about: 'a slot', properties: [linearizable('it is a slot', model)] }),
    verdict,
  );
});

describe('a formula', () => {
  const tank = system({
    name: 'tank',
    define: () =>
      behaviour([{ level: 0 }, { level: 1 }], {
        fill: ({ level }) => level < 4 && { level: level + 1 },
      }),
  });
  const options = { fairness: weak('fill') };

  test('holds if one initial state needs further steps', async () => {
    const partial = spec(tank, {
      about: 'one start',
      properties: [
        formula(
          'an empty tank fills',
          ({ implies, eventually }) =>
            implies(
              ({ level }) => level === 0,
              eventually(({ level }) => level === 4),
            ),
          options,
        ),
      ],
    });
    await expectVerdict(partial, 'HOLDS');
  });
});

describe('a step that is never taken', () => {
  const { role, protocol, step } = vocabulary<never, 'client'>();
  const counter = (first: number) => {
    const client = role<number>({
      initial: () => first,
      actions: { add: (n) => n === 1 && step(2), undo: (n) => n > 5 && step(0) },
    });
    const model = protocol({
      name: 'counter',
      roles: () => ({ client: { count: 1, role: client } }),
    });
    return spec(model, {
      about: 'a counter',
      faults: { crash: 1 },
      properties: [
        invariant(
          'it is small',
          each('client', (n) => n < 3),
        ),
      ],
    });
  };

  test('is UNTESTED if only faults happen', async () => {
    expect(await expectVerdict(counter(0), 'UNTESTED')).toContain('no step was ever taken');
  });

  test('is a warning if another step is taken', async () => {
    expect(await expectVerdict(counter(1), 'HOLDS')).toContain('[action-never-taken: undo]');
  });
});

test.each([
  ['amuont', 'UNTESTED'],
  ['tip', 'HOLDS'],
] as const)('a handler that reads the missing field %s gives %s', async (field, verdict) => {
  const client = role({ initial: () => step(0, send('server', { kind: 'pay', amount: 5 })) });
  const server = role<number>({
    initial: () => 0,
    on: { pay: (_, message) => step(1 + (message[field] ?? 0)) },
  });
  const model = protocol({
    name: 'till',
    roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
  });
  const subject = spec(model, {
    about: 'a limit',
    properties: [
      invariant(
        'it is small',
        each('server', (sum) => sum < 3),
      ),
    ],
  });
  expect(await expectVerdict(subject, verdict)).toContain(`[unknown-message-field: pay.${field}]`);
});

test('a flag for errors that never changes is only a warning', async () => {
  const model = system({
    name: 'flag',
    define: () => behaviour({ n: 0, failed: false }, { add: ({ n }) => n < 2 && { n: n + 1 } }),
  });
  const subject = spec(model, {
    about: 'no error',
    properties: [invariant('it never fails', ({ failed }) => !failed)],
  });
  const text = await expectVerdict(subject, 'HOLDS');
  expect(text).toContain('[vacuous-property: it never fails]');
  expect(text).toContain('reads only values that never change, in failed.');
});

test('a correct fix is told which field never changes, and not that it could not have failed', async () => {
  const { role, protocol, step } = vocabulary<never, 'leader'>();
  const leader = role({
    initial: () => ({ age: 0, inSync: 2 }),
    actions: { wait: (me) => me.age < 2 && step({ ...me, age: me.age + 1 }) },
  });
  const roles = () => ({ leader: { count: 1, role: leader } });
  const subject = spec(protocol({ name: 'replicas', roles }), {
    about: 'healthy followers stay in sync',
    properties: [
      invariant(
        'none is dropped',
        each('leader', ({ inSync }) => inSync === 2),
      ),
    ],
  });
  const text = await expectVerdict(subject, 'HOLDS');
  expect(text).toContain(
    '"none is dropped" reads only values that never change, in leader.inSync.',
  );
  expect(text).not.toMatch(/vacuously|could not have violated/);
});

describe('in the library, a model', () => {
  const { random } = Math;
  const { hrtime } = process;
  const calling = (use: () => unknown) =>
    spec(
      system({
        name: 'caller',
        define: () =>
          behaviour({ n: 0 }, { add: ({ n }) => n < 2 && use() !== null && { n: n + 1 } }),
      }),
      {
        about: 'a call',
        properties: [invariant('it is small', ({ n }) => n < 3)],
      },
    );

  test.each([
    ['Math.random', () => random()],
    ['process.hrtime', () => hrtime()],
    ['process.hrtime.bigint', () => process.hrtime.bigint()],
    ['process.pid', () => process.pid],
    ['os.uptime', () => os.uptime()],
  ])('cannot use %s, but the test still can', async (name, use) => {
    await expect(check(calling(use))).rejects.toThrow(`uses ${name}.`);
    expect(use()).toBeDefined();
  });
});
