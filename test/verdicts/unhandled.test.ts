import { describe, expect, test } from 'vitest';
import { each, invariant, type Spec, spec, vocabulary } from '../../checker/index.ts';
import { run } from '../commands/cli/fake-io.ts';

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
  /** The line of the verdict, the paragraph after it, and the exit code. */
  const verdict = async (...settings: readonly string[]) => {
    const set = settings.flatMap((one) => ['--set', one]);
    const { code, out } = await run(['check', 'orders', '--engine', engine, ...set], [ordersSpec]);
    const lines = out.split('\n');
    const at = lines.findIndex((line) => line.startsWith('  HOLDS'));
    const [first, , second] = lines.slice(at);
    return { code, first, second };
  };

  test('a kind of message whose name is misspelt', async () => {
    expect(await verdict('isMisspelt=true')).toEqual({
      code: 0,
      first: '  HOLDS  orders  1 message kind is never handled',
      second:
        '  shop receives "confirm" and ignores it: no role has a handler for it. Did you mean "confirmed"?',
    });
  });

  test('a kind of message that goes to the wrong role', async () => {
    expect(await verdict('isBillMisled=true')).toEqual({
      code: 0,
      first: '  HOLDS  orders  1 message kind is never handled',
      second: '  shop receives "bill" and ignores it: its handler is in bank.',
    });
  });

  test('the verdict alone, if all are handled', async () => {
    expect(await verdict()).toMatchObject({ code: 0, first: '  HOLDS  orders' });
  });
});
