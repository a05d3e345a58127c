import { describe, expect, test } from 'vitest';
import {
  atMost,
  behaviour,
  choice,
  integer,
  invariant,
  messagesInFlight,
  reachable,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { ModelError, UsageError } from '../../../../checker/language/errors.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';

const { protocol, role, step } = vocabulary<{ readonly kind: 'never' }, 'clock' | 'idler'>();

const clocks = protocol({
  name: 'clocks',
  parameters: {
    clocks: integer(2, { from: 1, to: 4 }),
    stuck: false,
    mode: choice('slow', 'fast'),
  },
  roles: ({ clocks, stuck, mode }) => ({
    clock: {
      count: clocks,
      role: role({
        initial: () => 0,
        actions: { tick: (time) => !stuck && step(time + (mode === 'fast' ? 2 : 1)) },
      }),
    },
    idler: { count: 1, role: role({ initial: () => null }) },
  }),
});

const clocksSpec = spec(clocks, {
  about: 'clocks that tick',
  properties: [
    invariant('clocks do not go back', ({ clock }) => clock.every((time) => time >= 0)),
    reachable('a clock ticks', ({ clock }) => clock.some((time) => time > 0)),
  ],
  network: 'fifo',
  faults: { crash: 2 },
  crashing: ['clock'],
  bounds: { latest: atMost(3, 'clock', (time) => time), inFlight: messagesInFlight(1) },
  variants: {
    stuck: { set: { stuck: true, clocks: 1, latest: 5, loss: 1 }, violates: 'a clock ticks' },
  },
});

test('the parameters of a spec are those of the model, the bounds, the faults and the network, with defaults', () => {
  const defaults = Object.entries(clocksSpec.parameters).map(([name, one]) => [name, one.default]);
  expect(Object.fromEntries(defaults)).toEqual({
    clocks: 2,
    stuck: false,
    mode: 'slow',
    latest: 3,
    inFlight: 1,
    loss: 0,
    duplication: 0,
    crash: 2,
    restart: 0,
    network: 'fifo',
  });
});

test('a second spec of a model has its own name', () => {
  const named = (name: string) => spec(clocks, { name, about: '', properties: [] });
  expect(named('slow-clocks').name).toBe('slow-clocks');
  expect(configure(named('slow-clocks')).spec).toBe('slow-clocks');
  expect(configure(clocksSpec).spec).toBe('clocks');
});

describe('a configuration takes', () => {
  test('defaults', () => {
    const { model, ...rest } = configure(clocksSpec);
    expect(rest).toMatchObject({
      spec: 'clocks',
      variant: undefined,
      violates: undefined,
      environment: {
        network: 'fifo',
        budget: { loss: 0, duplication: 0, crash: 2, restart: 0 },
        crashing: ['clock'],
      },
      bounds: [
        { name: 'latest', limit: 3 },
        { name: 'inFlight', limit: 1 },
      ],
    });
    expect(model.kind === 'protocol' && model.processes.map(({ id }) => String(id))).toEqual([
      'clock-1',
      'clock-2',
      'idler',
    ]);
  });

  test('then the settings of a variant, then the explicit settings', () => {
    const { parameters, bounds, environment, violates } = configure(clocksSpec, {
      variant: 'stuck',
      set: {
        clocks: '3',
        crash: 0,
        network: 'unordered',
      },
    });
    expect(parameters).toMatchObject({ clocks: 3, stuck: true, latest: 5, crash: 0, loss: 1 });
    expect(bounds).toMatchObject([{ limit: 5 }, { limit: 1 }]);
    expect(environment).toMatchObject({ network: 'unordered', budget: { loss: 1, crash: 0 } });
    expect(violates).toBe('a clock ticks');
  });
});

describe('an unknown name is rejected with the most similar known one', () => {
  const refusal = (variant: string | undefined, settings = {}) => {
    try {
      configure(clocksSpec, { variant, set: settings });
      return 'accepted';
    } catch (error) {
      return error instanceof UsageError ? error.message : error;
    }
  };

  test('a variant', () => {
    expect(refusal('stuk')).toMatchInlineSnapshot(
      `"There is no variant of clocks named "stuk". Did you mean stuck?"`,
    );
    expect(refusal('zzzzzz')).toMatchInlineSnapshot(
      `"There is no variant of clocks named "zzzzzz". Choose from: stuck."`,
    );
  });

  test('a parameter', () => {
    expect(refusal(undefined, { clock: 3 })).toMatchInlineSnapshot(
      `"There is no parameter of clocks named "clock". Did you mean clocks?"`,
    );
    expect(refusal(undefined, { QQQQQQ: 3 })).toMatchInlineSnapshot(
      `"There is no parameter of clocks named "QQQQQQ". Choose from: clocks, stuck, mode, latest, inFlight, loss, duplication, crash, restart, network, partition, pause, jump, late, byzantine, tornWrite, diskLoss, disconnect, overtake, jumpBy, synchronous, minLatency, maxLatency, drift, partitions, equalMessages, latency."`,
    );
    expect(refusal(undefined, { tornWrites: 1 })).toContain('Did you mean tornWrite?');
    for (const name of ['constructor', 'toString', '__proto__', 'hasOwnProperty'])
      expect(refusal(undefined, Object.fromEntries([[name, 1]]))).toContain('There is no');
  });

  test('a value', () => {
    expect(refusal(undefined, { clocks: 99 })).toMatchInlineSnapshot(
      `"clocks=99 is invalid: clocks must be an integer from 1 to 4. Try clocks=4."`,
    );
    expect(refusal(undefined, { latest: 'no' })).toMatchInlineSnapshot(
      `"latest=no is invalid: latest must be an integer from 0 to 1000, or unlimited. Try latest=3."`,
    );
    expect(refusal(undefined, { loss: -1 })).toMatchInlineSnapshot(
      `"loss=-1 is invalid: loss must be an integer from 0 to 30, or unlimited. Try loss=0."`,
    );
    expect(refusal(undefined, { loss: 'Unlimited' })).toContain('Try loss=unlimited.');
    expect(refusal(undefined, { network: 'lifo' })).toMatchInlineSnapshot(
      `"network=lifo is invalid: network must be one of unordered, fifo, any. Try network=fifo."`,
    );
  });

  test('a variant named like a member of every object', () => {
    for (const name of ['constructor', 'toString', '__proto__'])
      expect(refusal(name)).toContain('There is no variant');
  });
});

describe('a spec is rejected', () => {
  const bound = (definition: Partial<Parameters<typeof spec<never, never, string>>[1]>): Spec =>
    spec<never, never, string>(clocks as never, { about: '', properties: [], ...definition });

  test('if two properties have one name', () => {
    const one = invariant<never>('twice', () => true);
    expect(() => bound({ properties: [one, one] })).toThrow(ModelError);
    expect(() => bound({ properties: [one, one] })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: the property name "twice" is used twice. Rename one of them.]`,
    );
  });

  const bounds =
    (name: string, limit = 1) =>
    () =>
      bound({ bounds: { [name]: messagesInFlight(limit) } });

  test('if a bound has the name of a parameter', () => {
    expect(bounds('clocks')).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: the parameter or bound name "clocks" is used twice. Rename one of them.]`,
    );
  });

  test('if a parameter or bound has the name of a setting, whether the spec uses that or not', () => {
    expect(bounds('loss')).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: a parameter or bound cannot be named loss, because that is a built-in setting. Rename it.]`,
    );
    for (const name of ['partition', 'late', 'network', 'synchronous', 'drift', 'rising']) {
      expect(bounds(name)).toThrow(ModelError);
      const parameters = { [name]: integer(1, { from: 0, to: 2 }) };
      expect(() => spec({ ...clocks, parameters }, { about: '', properties: [] })).toThrow(
        ModelError,
      );
    }
  });

  test('if a default is out of range', () => {
    expect(bounds('latest', Number.NaN)).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: the default latest=NaN is invalid: latest must be an integer from 0 to 1000, or unlimited.]`,
    );
    expect(() => bound({ faults: { crash: 0.5 } })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: the default crash=0.5 is invalid: crash must be an integer from 0 to 30, or unlimited.]`,
    );
    const parameters = { clocks: integer(7, { from: 1, to: 4 }) };
    expect(() =>
      spec({ ...clocks, parameters }, { about: '', properties: [] }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: the default clocks=7 is invalid: clocks must be an integer from 1 to 4.]`,
    );
    for (const limit of [-1, 2.5, Number.POSITIVE_INFINITY])
      expect(bounds('latest', limit)).toThrow(ModelError);
    expect(bounds('latest', 5000)().parameters['latest']).toMatchObject({ default: 5000 });
  });

  test('if a label is for an unknown property', () => {
    expect(() =>
      spec(clocks, { about: '', properties: [], labels: { Safety: 'clocks agree' } }),
    ).toThrow('clocks: labels has the key "Safety", which is not the name of a property.');
  });

  test('if a variant must violate an unknown property', () => {
    const variants = { odd: { set: {}, violates: 'no such thing' } };
    expect(() => bound({ variants: variants as never })).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: clocks: variant odd must violate "no such thing", which is not one of its properties.]`,
    );
  });
});

test('properties may be made in a separate array, with the types of the model', () => {
  const made = spec(clocks, {
    about: '',
    properties: [
      [2, 3].map((most) =>
        invariant(`≤ ${most}`, ({ clock }) => clock.every((now) => now <= most)),
      ),
    ],
  });
  expect(made.properties.map(({ name }) => name)).toEqual(['≤ 2', '≤ 3']);
});

test('a misspelt parameter is rejected, since it would be undefined; other parameters may be optional', () => {
  const counting = (name: string) =>
    system({
      name: 'counting',
      parameters: { limit: integer(2, { from: 1, to: 3 }) },
      define: (values) =>
        behaviour(
          { n: 0 },
          { up: Reflect.get(values, name) ? ({ n }) => ({ n: n + 1 }) : () => null },
        ),
    });
  const counts = (name: string) =>
    configure(spec(counting(name), { about: '', properties: [invariant('n', ({ n }) => n < 9)] }));
  expect(() => counts('limt')).toThrow('There is no parameter named "limt". Did you mean limit?');
  expect(counts('other').model.name).toBe('counting');
});
