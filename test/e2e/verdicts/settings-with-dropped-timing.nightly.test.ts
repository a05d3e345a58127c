// A model that reads its timing or a fault budget must stay the same model under any network.
import { describe, expect, test } from 'vitest';
import { each, invariant, type Spec, spec, vocabulary } from '../../../checker/index.ts';
import { configureScopes } from '../../../checker/language/spec/configuration.ts';
import type {
  EnvironmentDefinition,
  EnvironmentSettings,
} from '../../../checker/language/spec/environment.ts';
import { checkCommand, run } from '../../unit/commands/cli/fake-io.ts';

type Scopes = Readonly<Record<string, EnvironmentSettings>>;
type Fields = EnvironmentDefinition<never> & { readonly scopes?: Scopes };

const ANY = ['--set', 'network=any'];
const ONLY_ANY: Scopes = { 'any network': { network: 'any' } };

const { role, protocol, step, send, start, stop } = vocabulary<
  { kind: 'charge' | 'paid'; id: number },
  'shop' | 'bank',
  'retry'
>();
// The bug: each retry has a new id.
const shop = (retries: number) =>
  role<number>({
    initial: () => step(0, send('bank', { kind: 'charge', id: 0 }), start('retry', 1)),
    on: { paid: (id) => step(id, stop('retry')) },
    timers: {
      retry: (id) =>
        id < retries &&
        step(id + 1, send('bank', { kind: 'charge', id: id + 1 }), start('retry', 1)),
    },
  });
const bank = role<readonly number[]>({
  initial: () => [],
  on: {
    charge: (ids, { from, id }) =>
      step(ids.includes(id) ? ids : [...ids, id], send(from, { kind: 'paid', id })),
  },
});
const charges = (setting: string, fields: Fields): Spec =>
  spec(
    protocol({
      name: 'charges',
      roles: (settings) => ({
        shop: { count: 1, role: shop(Number(Reflect.get(settings, setting))) },
        bank: { count: 1, role: bank },
      }),
    }),
    {
      about: 'a shop that retries as often as a setting says',
      synchronous: true,
      ...fields,
      properties: [
        invariant(
          'one charge',
          each('bank', (ids) => ids.length <= 1),
        ),
      ],
    },
  );

describe.each<[string, Fields]>([
  ['maxLatency', { latency: { min: 0, max: 1 } }],
  ['synchronous', {}],
  ['loss', { faults: { loss: 1 } }],
  ['duplication', { faults: { duplication: 1 } }],
])('a model sees the declared %s', (setting, fields) => {
  test.each([
    ['--set', {}, ANY, 'counterexamples/charges/set/one-charge.json'],
    ['a scope', ONLY_ANY, [], 'counterexamples/charges/one-charge.json'],
  ])('with any network from %s, and so does its replay', async (_, scopes, options, file) => {
    const checked = charges(setting, { ...fields, scopes });
    const { code, text, files } = await checkCommand(checked, ...options);
    expect(text).toContain('timing was dropped. It may rule out this violation.');
    expect(code).toBe(1);
    expect(files.get(file.replace('.json', '.svg'))).not.toMatch(/synchronous|latency/i);
    expect((await run(['replay', file], [checked], { files })).code).toBe(0);
  });
});

test('a trace without the timing does not replace one with it', async () => {
  const checked = charges('loss', { faults: { loss: 1 }, scopes: { timed: {}, ...ONLY_ANY } });
  const { files } = await checkCommand(checked);
  const timed = files.get('counterexamples/charges/one-charge.json');
  expect(timed).toContain('"synchronous": true');
  await run(['check', 'charges', '--scope', 'any network'], [checked], { files });
  expect(files.get('counterexamples/charges/one-charge.json')).toBe(timed);
  const untimed = 'counterexamples/charges/any-network/one-charge.json';
  expect((await run(['replay', untimed], [checked], { files })).code).toBe(0);
});

test('a sweep searches scopes that differ only in such a setting', async () => {
  const checked = charges('loss', { scopes: { calm: {}, lossy: { loss: 1 } } });
  expect((await checkCommand(checked, '--sweep', 'network=any')).text).toMatch(/violated/i);
});

test('a model sees an undeclared budget as unlimited only if the whole spec has any network', () => {
  const lossOf = (fields: Fields) => {
    const [scope] = configureScopes(charges('loss', { synchronous: false, ...fields }));
    return scope?.declared?.['loss'] ?? scope?.parameters['loss'];
  };
  expect([
    lossOf({ network: 'any' }),
    lossOf({ network: 'any', faults: { loss: 2 } }),
    lossOf({ scopes: ONLY_ANY }),
  ]).toEqual(['unlimited', 2, 0]);
});
