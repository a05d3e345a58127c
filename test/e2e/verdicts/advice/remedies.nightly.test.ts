// The remedies for a search that does not decide, and what their passes are worth.

import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, integer, invariant, rulebook, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict } from '../expect-verdict.ts';
import { charging } from './advice-skips-variants.ts';
import { writeCheckpoint } from './bounded-requests.ts';
import { ringSpec } from './deadlock-with-a-needless-final.ts';
import { leaseRead } from './lease-without-remedy.ts';

describe('a remedy that can hide a bug', () => {
  const { role, protocol, step, send } = vocabulary<{ kind: 'pay' }, 'shop' | 'bank'>();
  const rules = rulebook({ isNew: (charges: number) => charges === 0 });
  const pay = send('bank', { kind: 'pay' });
  const bank = role<number>({
    initial: () => 0,
    on: { pay: (charges) => step(rules.isNew(charges) ? charges + 1 : charges) },
  });
  const model = protocol({
    name: 'paying',
    rules,
    parameters: { copies: integer(2, { from: 1, to: 4 }) },
    roles: ({ copies }) => ({
      shop: { count: 1, role: role<number>({ initial: () => step(0, Array(copies).fill(pay)) }) },
      bank: { count: 1, role: bank },
    }),
  });
  const paying = spec(model, {
    about: 'copies of a payment count once',
    scopes: { small: {}, large: { copies: 3 } },
    properties: [
      invariant(
        'one charge',
        each('bank', (charges) => charges <= 1),
      ),
    ],
    variants: { 'charges-again': { set: { isNew: true }, violates: 'one charge' } },
  });

  test('gives UNTESTED if it hides a planted one', async () => {
    const text = await expectVerdict(charging, 'UNTESTED', { set: { synchronous: true } });
    expect(text).toContain('--variant charges-again --set synchronous=true');
  });

  test.each([{}, { scope: 'large' }])('also with %o and with other settings', async (options) => {
    for (const others of [{}, { copies: 4 }])
      await expectVerdict(paying, 'UNTESTED', {
        ...options,
        set: { ...others, equalMessages: 'merged' },
      });
  });

  test('passes if it hides none', async () => {
    const text = await expectVerdict(paying, 'HOLDS', { set: { synchronous: true } });
    expect(text).toContain('1 planted bug caught');
  });

  test('is not blamed for a bug that another setting hides', async () => {
    const text = await expectVerdict(paying, 'HOLDS', { set: { synchronous: true, copies: 1 } });
    expect(text).toContain('Not caught: charges-again.');
  });

  test('--for runs the variants too', async () => {
    const { code, text } = await checkCommand(charging, '--for=2s', '--set=synchronous=true');
    expect([code, text]).toEqual([1, expect.stringContaining('variant-not-caught')]);
  });
});

test('undecided liveness names the last unfair step, and a guard there decides it', async () => {
  const { code, text } = await checkCommand(writeCheckpoint(Infinity));
  expect([code, text]).toEqual([3, expect.stringContaining("The step to guard is 'upload'")]);
  expect(await check(writeCheckpoint(2))).toMatchObject({ verdict: 'HOLDS', states: 414 });
});

test('one-shot timers get the offer of synchrony, unless the search has it already', async () => {
  const { text } = await checkCommand(leaseRead, '--max-states=2000');
  expect(text).toMatch(/says nothing about slower networks or processes\..*--set synchronous=true/);
  const timed = await checkCommand(leaseRead, '--max-states=2000', '--set=synchronous=true');
  expect(timed.text).not.toContain('With synchronous: true');
});

test('a needless final should be deleted', async () => {
  expect(await expectVerdict(ringSpec(true), 'UNTESTED')).toContain('run forever, delete final.');
  await expectVerdict(ringSpec(false), 'HOLDS');
});

test('a pass says if it has not used a declared symmetry', async () => {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  const node = role<number>({ initial: () => 0, actions: { set: () => step(1) } });
  const flags = (symmetric: boolean) =>
    spec(
      protocol({ name: 'flags', roles: () => ({ node: { count: 2, role: node, symmetric } }) }),
      {
        about: 'two flags',
        properties: [
          invariant(
            'a bit',
            each('node', (flag) => flag <= 1),
          ),
        ],
      },
    );
  const textOf = async (symmetric: boolean) =>
    (await checkCommand(flags(symmetric), '--symmetry=off')).text;
  expect(await textOf(true)).toContain('(4 distinct states), declared symmetry not used.');
  expect(await textOf(false)).toContain('(4 distinct states), without symmetry reduction.');
});
