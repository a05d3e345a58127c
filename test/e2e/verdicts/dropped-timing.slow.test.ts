// `network: 'any'` overrides the declared timing, but changes nothing else.
import { describe, expect, test } from 'vitest';
import { compareGuarantees } from '../../../checker/commands/result-files/guarantees/compare-guarantees.ts';
import { guaranteesOf } from '../../../checker/commands/result-files/guarantees/guarantees-of.ts';
import {
  anyStep,
  atMost,
  each,
  eventually,
  integer,
  invariant,
  messagesInFlight,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../checker/index.ts';
import { configure, configureScopes } from '../../../checker/language/spec/configuration.ts';
import type {
  EnvironmentDefinition,
  EnvironmentSettings,
} from '../../../checker/language/spec/environment.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';

type Scopes = Readonly<Record<string, EnvironmentSettings>>;
type Fields = EnvironmentDefinition<never> & { readonly scopes?: Scopes };

const ANY = ['--set', 'network=any'];
const ONLY_ANY: Scopes = { 'any network': { network: 'any' } };

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ping' | 'pong' },
  'monitor' | 'node',
  'patience'
>();
const monitor = role<{ calm: boolean; alarmed: boolean }>({
  initial: () =>
    step({ calm: false, alarmed: false }, send('node', { kind: 'ping' }), start('patience', 1)),
  on: { pong: (me) => !me.alarmed && step({ ...me, calm: true }) },
  timers: { patience: (me) => !me.calm && step({ ...me, alarmed: true }) },
});
const node = role<null>({
  initial: () => null,
  on: { ping: (_, { from }) => step(null, send(from, { kind: 'pong' })) },
});
const roles = () => ({ monitor: { count: 1, role: monitor }, node: { count: 1, role: node } });
const model = protocol({ name: 'impatient', roles });
const TIMED = {
  about: 'a timeout that is shorter than a round trip',
  synchronous: true,
  latency: 1,
};

const impatient = (fields: Fields = {}) =>
  spec(model, {
    ...TIMED,
    ...fields,
    properties: [
      invariant(
        'one outcome',
        each('monitor', ({ calm, alarmed }) => !(calm && alarmed)),
      ),
      reachable(
        'an answer in time',
        some('monitor', ({ calm }) => calm),
      ),
    ],
  });

const UNTIMED = { network: 'any', synchronous: false, latency: 0 } as const;

describe('a witness that the timing rules out', () => {
  test.each<EnvironmentSettings>([{ network: 'any' }, { network: 'any', synchronous: false }])(
    'does not count if it is reached with %j',
    async (any) => {
      const { code, text } = await checkCommand(impatient({ scopes: { timed: {}, any } }));
      expect(text).toContain(
        `dropped in the scope 'any'. "an answer in time" was reached without that timing, which does not count`,
      );
      expect(text).toContain('UNTESTED');
      expect(code).toBe(1);
    },
  );

  test('is marked in the JSON report by the scope that dropped the timing', async () => {
    const checked = impatient({ scopes: { timed: {}, ...ONLY_ANY } });
    const { scopes } = JSON.parse((await checkCommand(checked, '--format', 'json')).out);
    expect(scopes[0]).not.toHaveProperty('timingDropped');
    expect(scopes[1]).toMatchObject({ timingDropped: true, parameters: { synchronous: false } });
  });

  test('counts in a scope that itself declares no timing', async () => {
    expect((await checkCommand(impatient({ scopes: { timed: {}, any: UNTIMED } }))).code).toBe(0);
  });

  test('is reported as reached without the timing after --set', async () => {
    const { code, text } = await checkCommand(impatient(), ...ANY);
    expect(text).toContain('"an answer in time" was reached without that timing, which may rule');
    expect(code).toBe(0);
  });
});

describe('timing and any network together', () => {
  test.each<[string, Spec, string?]>([
    ["a spec's own fields", impatient({ network: 'any', scopes: ONLY_ANY })],
    ['one scope', impatient({ scopes: { both: { network: 'any', latency: 2 } } })],
    [
      'one variant',
      spec(model, {
        ...TIMED,
        properties: [invariant('true', () => true)],
        variants: { both: { set: { network: 'any', synchronous: true }, violates: 'true' } },
      }),
      'both',
    ],
  ])('are an error in %s', (_, checked, variant = undefined) => {
    expect(() => configureScopes(checked, { variant })).toThrow('cannot be combined with');
  });

  test('are allowed in --set, and override the timing of a scope', () => {
    const checked = impatient({ scopes: { slow: { latency: 2 } } });
    const set = { network: 'any', synchronous: true };
    expect(configure(checked, { scope: 'slow', set })).toMatchObject({
      environment: { synchronous: false, maxLatency: 0 },
      declared: { synchronous: true, minLatency: 2, maxLatency: 2 },
    });
  });

  test("leave a model's own latency alone", () => {
    const parameters = { latency: integer(2, { from: 0, to: 5 }) };
    const checked = spec(protocol({ name: 'own', parameters, roles }), {
      about: 'a parameter and a bound that are named like settings',
      synchronous: true,
      bounds: { maxLatency: atMost(3, 'node', () => 0), inFlight: messagesInFlight(2) },
      properties: [],
    });
    expect(configure(checked, { set: { network: 'any' } })).toMatchObject({
      parameters: { latency: 2, maxLatency: 3, synchronous: false },
      bounds: [{ name: 'maxLatency', limit: 3 }],
    });
  });

  test('guarantee as much as a scope that declares no timing', () => {
    const [dropped, untimed] = [
      impatient({ scopes: { any: { network: 'any' } } }),
      impatient({ scopes: { any: UNTIMED } }),
    ];
    const guarantees = (one: Spec) => guaranteesOf(one, configureScopes(one));
    expect(compareGuarantees(dropped, guarantees(untimed), guarantees(dropped))).toEqual([]);
  });
});

test('a skipped property holds if a timed scope with crashes and restarts decides it', async () => {
  const crashes = { crash: 1, restart: 1 };
  const checked = spec(model, {
    ...TIMED,
    properties: [
      invariant('few messages', ({ monitor }, { inFlight }) => inFlight.size <= 2 * monitor.size),
    ],
    scopes: { timed: crashes, any: { ...crashes, network: 'any' } },
    accept: { 'timers-not-restarted': 'the monitor pings only once' },
  });
  const { code, text } = await checkCommand(checked);
  expect(text).toContain(`"few messages" was skipped in the scope 'any'.`);
  expect(code).toBe(0);
});

test('a model that this network does not apply to gets no advice on its timing', () => {
  const checked = impatient({ network: 'any', faults: { byzantine: 1 } });
  expect(() => configure(checked)).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: impatient: network=any does not apply to this model, because the spec allows Byzantine processes (byzantine=1). Keep the model and its faults, and check them without this network. If that search is too large, see the other remedies in docs/how-to/state-space-explosion.md.]`,
  );
});

test('a refusal lists all conflicting settings with their remedies', () => {
  const checked = impatient({ network: 'any' });
  expect(() => configure(checked)).toThrowErrorMatchingInlineSnapshot(`
    [ModelError: impatient: network=any cannot be combined with synchronous=true, because it delays messages without limit, so the timers of role monitor would no longer wait for them. Set synchronous=false to let them fire at any time, or use another network.
    impatient: a latency of 1 cannot be combined with network=any, which has no limit on delays. Use another network, or set latency=0.]
  `);
});

describe('an unfinished timed search', () => {
  const adviceOf = async (checked: Spec) => (await checkCommand(checked, '--max-states', '2')).text;

  test('suggests any network', async () => {
    expect(await adviceOf(impatient())).toContain('--set network=any, which drops the timing');
  });

  test.each<[string, Spec]>([
    [
      'skip liveness',
      spec(model, {
        ...TIMED,
        properties: [
          eventually(
            'calm',
            each('monitor', ({ calm }) => calm),
            { fairness: weak(anyStep) },
          ),
        ],
      }),
    ],
    [
      'skip a property',
      spec(model, {
        ...TIMED,
        properties: [invariant('few', (_, { inFlight }) => inFlight.size < 9)],
      }),
    ],
    ['be refused', spec(model, { ...TIMED, rising: { term: 2 }, properties: [] })],
  ])('does not suggest it if that would %s', async (_, checked) => {
    const text = await adviceOf(checked);
    expect(text).toContain('INCONCLUSIVE');
    expect(text).not.toContain('network=any');
  });
});
