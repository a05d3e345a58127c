import { describe, expect, test } from 'vitest';
import {
  behaviour,
  each,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { leasesSpec } from './leases.ts';
import { alarmSpec, driftSpec, symmetricSpec } from './tiny.ts';

describe('a rare fault is a parameter', () => {
  const names = ({ parameters }: Spec) => Object.keys(parameters);

  test('only if the spec or --set names it', () => {
    expect(names(symmetricSpec)).toEqual([
      ...['alarm', 'loss', 'duplication', 'crash', 'restart', 'partition', 'network'],
    ]);
    expect(names(alarmSpec)).toEqual([
      ...['loss', 'duplication', 'crash', 'restart', 'jump', 'jumpBy', 'network'],
    ]);
    expect(names(driftSpec)).toContain('drift');
    expect(configure(driftSpec).parameters).not.toHaveProperty('pause');
    expect(configure(driftSpec, { set: { pause: 1 } }).environment.budget.pause).toBe(1);
  });

  test('or if one of its variants names it', () => {
    const { protocol, role } = vocabulary<never, 'idler'>();
    const idle = protocol({
      name: 'idle',
      roles: () => ({ idler: { count: 1, role: role({ initial: () => null }) } }),
    });
    const property = leasesSpec.properties[1]!;
    const idleSpec = spec<never, unknown, never>(idle as never, {
      about: 'nothing happens',
      properties: [property as never],
      variants: {
        paused: { set: { pause: 2, synchronous: true, drift: 1 }, violates: property.name },
      },
    });
    expect(configure(idleSpec).environment).toMatchObject({ synchronous: false, drift: 0 });
    expect(configure(idleSpec).environment.budget.pause).toBe(0);
    expect(configure(idleSpec, { variant: 'paused' }).environment).toMatchObject({
      synchronous: true,
      drift: 1,
      budget: { pause: 2 },
    });
  });
});

test('a state-machine model has no clocks and nothing to be paused', () => {
  const plain = system({ name: 'plain', define: () => ({ initial: [{}], actions: [] }) as never });
  const refused = (definition: object) => () =>
    spec(plain, { about: '', properties: [], ...definition });
  for (const definition of [{ drift: 1 }, { pausing: [] }, { synchronous: true }])
    expect(refused(definition)).toThrow(ModelError);
});

describe('a model is rejected', () => {
  type Message = { readonly kind: 'a' };
  const words = vocabulary<Message, 'clock', string>();
  const tested = (
    role: Parameters<typeof words.role<number>>[0],
    faults: Parameters<typeof spec>[1]['faults'] = {},
    count = 1,
  ) =>
    checkConfiguration(
      configure(
        spec(words.protocol({ name: 'odd', roles: () => ({ clock: { count, role } }) }), {
          about: '',
          properties: [],
          faults,
        }),
      ),
      searching('bfs'),
    );
  const initial = () => 0;

  test('if it starts a timer that its role does not declare', async () => {
    const { start, step } = words;
    const role = { initial, actions: { go: () => step(1, start('nap', 1)) } };
    await expect(tested(role)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[ModelError: odd: action "go" of role clock starts or stops timer "nap", which its role does not declare in "timers". Declared timers: none. Add a handler, which does nothing if the timer is only read: timers: { "nap": () => false }]`,
    );
  });

  test('if it starts a timer with an invalid number of ticks', async () => {
    const role = { initial, timers: { nap: () => undefined }, initialTimers: { nap: 0.5 } };
    await expect(tested(role)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[ModelError: odd: initialTimers of role clock starts timer "nap" with 0.5 ticks. Use an integer from 0 to 1000.]`,
    );
  });

  test('if one of too many processes may become Byzantine', async () => {
    const role = { initial, alphabet: () => [] };
    const byzantine = (count: number) => tested(role, { byzantine: 1 }, count);
    expect((await byzantine(31)).states).toBe(32);
    await expect(byzantine(32)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[ModelError: odd: byzantine=1 supports at most 31 processes, but the model has 32.]`,
    );
  });

  test('if a handler depends on more than the state, the timers and the message', async () => {
    let times = 0;
    const { start, step } = words;
    const role = {
      initial,
      timers: { nap: () => step(0, start('nap', ++times % 2)) },
      initialTimers: { nap: 0 },
    };
    await expect(tested(role)).rejects.toThrow('returned different results for the same input');
  });
});

test('ignored messages cannot be kept in a synchronous network', () => {
  const choices = { ...leasesSpec.choices, ignored: 'kept' as const };
  const keeping = { ...leasesSpec, choices };
  expect(() => configure(keeping)).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: leases: synchronous=true cannot be combined with ignored: 'kept', because a tick waits until no message is in flight, and ignored messages stay in flight forever. Set synchronous=false. If you remove ignored instead, a pass says nothing about an ignored message that is handled later.]`,
  );
  expect(configure(keeping, { set: { synchronous: false } }).environment.ignored).toBe('kept');
});

test('ignored messages cannot be kept in a FIFO network', () => {
  const fifo = spec(leasesSpec.model, {
    about: '',
    properties: [],
    network: 'fifo',
    ignored: 'kept',
  });
  expect(() => configure(fifo)).toThrow('network=fifo cannot be combined with ignored');
});

test('a state-machine model has no roles that a property could be about', () => {
  const counter = system({
    name: 'counter',
    define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 5 && { n: n + 1 } }),
  });
  const isSmall = each('n' as never, (n: number) => n < 3);
  // The compiler refuses the predicate, but models also run without it.
  const isAlwaysSmall = (predicate: unknown) => invariant('n is small', predicate as never);
  const withProperty = (predicate: unknown) =>
    spec(counter, { about: 'a number rises', properties: [isAlwaysSmall(predicate)] });
  expect(() => configure(withProperty(isSmall))).toThrow(
    'property "n is small" refers to each n, but a state-machine model has no roles',
  );
  expect(configure(withProperty(({ n }: { n: number }) => n < 3)).properties).toHaveLength(1);
});
