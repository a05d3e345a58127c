// Following the advice of a report must lead towards a bug, and must never remove it.

import { afterEach, describe, expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import { each, integer, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';

const ANY = '--set=network=any';

describe('a payment', () => {
  type Pay = { readonly kind: 'pay'; readonly key: number };
  const { role, protocol, step, send, close } = vocabulary<Pay, 'client' | 'bank'>();
  const pay = (key: number) => step(key, send('bank', { kind: 'pay', key }));
  const bank = role<readonly number[]>({
    initial: () => [],
    on: { pay: (keys, { key }) => !keys.includes(key) && step([...keys, key]) },
  });
  const paymentBy = (
    client: ReturnType<typeof role<number>>,
    environment: EnvironmentDefinition<'client' | 'bank'>,
  ) => {
    const roles = () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } });
    return spec(protocol({ name: 'payment', roles }), {
      about: 'a payment is charged once',
      properties: [
        invariant(
          'charged once',
          each('bank', (keys) => keys.length <= 1),
        ),
      ],
      ...environment,
    });
  };

  test('that is retried after a disconnect is not edited to fit any network', async () => {
    const client = role<number>({ initial: () => pay(1), onDisconnect: (key) => pay(key + 1) });
    const payment = paymentBy(client, {
      network: 'fifo',
      connections: 'all',
      faults: { disconnect: 1 },
    });
    expect((await checkCommand(payment)).code).toBe(1);
    const { code, text } = await checkCommand(payment, ANY);
    expect(text.trim()).toMatchInlineSnapshot(
      `"payment: network=any does not apply to this model, because role client has onDisconnect and the spec allows broken connections (disconnect=1). Keep the model and its faults, and check them without this network. If that search is too large, see the other remedies in docs/how-to/state-space-explosion.md."`,
    );
    expect(code).toBe(2);
  });

  test('whose client closes its connection is not edited either', async () => {
    const actions = { leave: (key: number) => key > 0 && step(0, close('bank')) };
    const client = role<number>({ initial: () => pay(1), actions });
    const payment = paymentBy(client, { network: 'fifo', connections: 'all' });
    const { code, text } = await checkCommand(payment, ANY);
    expect(text).toContain('does not apply to this model, because it calls close. Keep the model');
    expect(code).toBe(2);
  });

  test('is tried with a torn write only after every other fault', async () => {
    const client = role<number>({ initial: () => pay(1), durable: 'everything' });
    const { text } = await checkCommand(paymentBy(client, { faults: { crash: 1, restart: 1 } }));
    expect(text).toMatch(/lost disks, torn writes;.* To add a fault: .* --set loss=1 /);
  });
});

describe('a property that any network skips', () => {
  const { role, protocol, step, send } = vocabulary<
    { readonly kind: 'ask' | 'vote' },
    'candidate' | 'voter'
  >();
  const candidate = role<string>({
    initial: () => 'idle',
    actions: { stand: (at) => at === 'idle' && step('waiting', send('voter', { kind: 'ask' })) },
    on: { vote: () => step('leader') },
  });
  // The vote is not durable, so one crash violates both properties.
  const voter = role({
    initial: () => ({ voted: false }),
    on: {
      ask: ({ voted }, { from }) => !voted && step({ voted: true }, send(from, { kind: 'vote' })),
    },
  });
  const roles = () => ({
    candidate: { count: 2, role: candidate },
    voter: { count: 1, role: voter },
  });
  const election = spec(protocol({ name: 'election', roles }), {
    about: 'one voter elects one leader',
    scopes: { small: {}, any: { network: 'any', crash: 'unlimited', restart: 'unlimited' } },
    properties: ['one leader', 'no rival'].map((name) =>
      invariant(
        name,
        ({ candidate }, { inFlight }) =>
          !inFlight.isEmpty() || candidate.count((at) => at === 'leader') <= 1,
      ),
    ),
  });
  const unchecked = ['one leader', 'no rival'].map(
    (name) =>
      `"${name}" was skipped in the scope 'any', so it was checked only with the faults of the other scopes.`,
  );
  afterEach(() => vi.restoreAllMocks());

  test('is named in the result of check', async () => {
    expect(await check(election)).toMatchObject({ verdict: 'HOLDS', notes: [], unchecked });
    expect(await check(election, { scope: 'small' })).not.toHaveProperty('unchecked');
  });

  test.each([
    ['toHold', () => expect(election).toHold({ strict: true })],
    ['not.toBeViolated', () => expect(election).not.toBeViolated()],
  ])('is printed by %s, which passes', async (_, assertion) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await assertion();
    expect(warn.mock.calls).toEqual([[unchecked.map((text) => `election: ${text}`).join('\n')]]);
  });
});

describe('a misspelt field of a message', () => {
  type Pay = { readonly kind: 'pay'; readonly amount: number; readonly amuont?: number };
  const { role, protocol, step, send } = vocabulary<Pay, 'payer' | 'bank'>();
  const payer = role<number>({
    initial: () => 0,
    actions: {
      pay: (sent) => sent < 2 && step(sent + 1, send('bank', { kind: 'pay', amount: 1 })),
    },
  });
  const bank = role<number>({
    initial: () => 0,
    on: { pay: (total, message) => step(total + (message.amuont ?? 1)) },
  });
  const model = protocol({
    name: 'banking',
    parameters: { payers: integer(1, { from: 0, to: 2 }) },
    roles: ({ payers }) => ({
      payer: { count: payers, role: payer },
      bank: { count: 1, role: bank },
    }),
  });
  const OF_MESSAGE = 'unknown-message-field: pay.amuont';
  const OF_VALUE = 'unknown-field: amuont in bank pay';
  const banking = (limit: number, more = {}) =>
    spec(model, {
      about: 'a misspelt field',
      properties: [
        invariant(
          'small',
          each('bank', (total) => total <= limit),
        ),
      ],
      ...more,
    });

  test.each([
    ['in a pass', banking(2), OF_MESSAGE],
    ['in a violation', banking(1), OF_VALUE],
    [
      'if one scope sends no message',
      banking(2, { scopes: { idle: { payers: 0 }, busy: { payers: 1 } } }),
      OF_VALUE,
    ],
  ])('has one warning %s', async (_, checked, key) => {
    const { diagnostics } = await check(checked);
    const warnings = diagnostics.filter(({ severity }) => severity === 'warning');
    expect(warnings.map(({ code, subject }) => `${code}: ${subject}`)).toEqual([key]);
  });

  test('can still be accepted with both keys', async () => {
    const accept = { [OF_MESSAGE]: 'optional', [OF_VALUE]: 'optional' };
    const { code, text } = await checkCommand(banking(2, { accept }), '--strict', '--details');
    expect(text).not.toContain('unused-accept');
    expect(code).toBe(0);
  });
});
