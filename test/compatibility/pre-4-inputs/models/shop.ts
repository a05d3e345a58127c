import { Map, Record } from 'immutable';
import {
  input,
  integer,
  type ProcessId,
  type Rising,
  rising,
  vocabulary,
} from '../checker/index.ts';

export type Bill = Rising<'bill'>;
export const Bill = rising('bill');

/** What a customer has ordered. */
export const Order = Record({ thing: '', bill: Bill.first }, 'Order');
type Order = ReturnType<typeof Order>;

export type Message =
  | { readonly kind: 'order'; readonly thing: string }
  | { readonly kind: 'bill'; readonly bill: Bill };

const { role, protocol, step, send, sendAll, start } = vocabulary<
  Message,
  'shop' | 'customer',
  'remind'
>();

interface Shop {
  readonly orders: Map<ProcessId, Order>;
  readonly next: Bill;
}

/** It answers a repeated order with the same bill. */
const shop = role<Shop>({
  initial: () => ({ orders: Map(), next: Bill.first }),
  durable: ['orders', 'next'],
  on: {
    order: ({ orders, next }, { from, thing }) => {
      const { bill } = orders.get(from, Order({ thing, bill: next }));
      return step(
        orders.has(from)
          ? { orders, next }
          : { orders: orders.set(from, Order({ thing, bill })), next: next.next },
        send(from, { kind: 'bill', bill }),
      );
    },
  },
});

interface Customer {
  readonly at: 'home' | 'waiting' | 'done' | 'gone';
  readonly thing: string;
}

const customer = role<Customer>({
  initial: () => ({ at: 'home', thing: '' }),
  durable: 'everything',
  actions: {
    order: ({ at }, { all }) =>
      at === 'home' &&
      input(['cup', 'lamp']).map((thing) =>
        step(
          { at: 'waiting', thing },
          sendAll(all('shop'), { kind: 'order', thing }),
          start('remind', 1),
        ),
      ),
    leave: ({ at, thing }, { isRunning }) =>
      at === 'waiting' && !isRunning('remind') && step({ at: 'gone', thing }),
  },
  on: { bill: ({ at, thing }) => at === 'waiting' && step({ at: 'done', thing }) },
  timers: {
    remind: (now, { all }) =>
      now.at === 'waiting' && step(now, sendAll(all('shop'), { kind: 'order', thing: now.thing })),
  },
});

/** Customers order something, and get a bill with a number of its own. */
export const shops = protocol({
  name: 'shop',
  parameters: { customers: integer(2, { from: 1, to: 3 }) },
  roles: ({ customers }) => ({
    shop: { count: 1, role: shop },
    customer: { count: customers, symmetric: true, role: customer },
  }),
});
