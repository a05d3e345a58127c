import { describe, expect, test } from 'vitest';
import { each, invariant, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import type { Diagnostic } from '../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../commands/cli/fake-io.ts';

type Message = { readonly kind: 'reserve' | 'confirm' | 'confirmed' | 'bill' };
const { role, protocol, step, sendAll } = vocabulary<Message, 'shop' | 'warehouse' | 'bank'>();

const shop = role<'new' | 'ordered' | 'confirmed'>({
  initial: () => 'new',
  actions: {
    order: (at, { all }) =>
      at === 'new' && step('ordered', sendAll(all('warehouse'), { kind: 'reserve' })),
  },
  on: { confirmed: () => step('confirmed') },
});

const bank = role<number>({ initial: () => 0, on: { bill: (bills) => step(bills + 1) } });

/** A warehouse that answers with a message of some kind, and sends a bill to a role. */
const warehouse = (answer: Message['kind'], billed: 'shop' | 'bank') =>
  role<number>({
    initial: () => 3,
    on: {
      reserve: (stock, { from }, { all }) =>
        step(stock - 1, sendAll([from], { kind: answer }), sendAll(all(billed), { kind: 'bill' })),
    },
  });

const orders = protocol({
  name: 'orders',
  parameters: { isMisspelt: false, isBillMisled: false },
  roles: ({ isMisspelt, isBillMisled }) => ({
    shop: { count: 1, role: shop },
    warehouse: {
      count: 1,
      role: warehouse(isMisspelt ? 'confirm' : 'confirmed', isBillMisled ? 'shop' : 'bank'),
    },
    bank: { count: 1, role: bank },
  }),
});

const ordersSpec: Spec = spec(orders, {
  about: 'a shop orders from a warehouse',
  properties: [
    invariant(
      'the stock is never negative',
      each('warehouse', (stock) => stock >= 0),
    ),
  ],
});

describe.each(['fast', 'reference'])('with the engine %s, a verdict comes with', (engine) => {
  const unhandledWith = async (...settings: readonly string[]) => {
    const set = settings.flatMap((one) => ['--set', one]);
    const args = ['check', 'orders', '--engine', engine, '--format', 'json', ...set];
    const { code, out } = await run(args, [ordersSpec]);
    expect(code).toBe(0);
    const diagnostics: readonly Diagnostic[] = JSON.parse(out).diagnostics;
    return diagnostics.filter((one) => one.code === 'unhandled-message');
  };

  test('a warning about a misspelt kind of message', async () => {
    expect(await unhandledWith('isMisspelt=true')).toMatchObject([
      { subject: 'confirm', severity: 'warning', remedy: expect.stringContaining('confirmed') },
    ]);
  });

  test('a warning about a message that goes to the wrong role', async () => {
    expect(await unhandledWith('isBillMisled=true')).toMatchObject([
      { subject: 'bill', seen: expect.stringContaining('bank') },
    ]);
  });

  test('no warning if all messages are handled', async () => {
    expect(await unhandledWith()).toEqual([]);
  });
});
