/**
 * An order workflow: the customer pays, and then the item is reserved or, if it is sold out, refunded. Each process stores its whole state in
 * the database.
 */
import { vocabulary } from '../../../../../checker/index.ts';

export interface Message {
  readonly kind: 'pay' | 'paid' | 'reserve' | 'reserved' | 'soldOut' | 'refund' | 'refunded';
}
const { role, protocol, step, send, sendAll } = vocabulary<
  Message,
  'order' | 'payment' | 'stock'
>();

type Order = 'new' | 'paying' | 'reserving' | 'refunding' | 'complete' | 'cancelled';

const order = role<Order>({
  initial: () => 'new',
  durable: 'everything',
  actions: {
    place: (at, { all }) =>
      at === 'new' && step('paying', sendAll(all('payment'), { kind: 'pay' })),
  },
  on: {
    paid: (at, _, { all }) =>
      at === 'paying' && step('reserving', sendAll(all('stock'), { kind: 'reserve' })),
    reserved: (at) => at === 'reserving' && step('complete'),
    soldOut: (at, _, { all }) =>
      at === 'reserving' && step('refunding', sendAll(all('payment'), { kind: 'refund' })),
    refunded: (at) => at === 'refunding' && step('cancelled'),
  },
});

/** How many times the customer was charged and refunded. */
interface Payment {
  readonly charged: number;
  readonly refunded: number;
}

const payment = role<Payment>({
  initial: () => ({ charged: 0, refunded: 0 }),
  durable: 'everything',
  on: {
    pay: ({ charged, refunded }, { from }) =>
      step({ charged: charged || 1, refunded }, send(from, { kind: 'paid' })),
    refund: ({ charged }, { from }) =>
      step({ charged, refunded: charged }, send(from, { kind: 'refunded' })),
  },
});

const stock = role<'open' | 'reserved' | 'soldOut'>({
  initial: () => 'open',
  durable: 'everything',
  on: {
    /** Idempotent: a repeated request gets the same reply. */
    reserve: (at, { from }) =>
      (['reserved', 'soldOut'] as const)
        .filter((reply) => at === 'open' || at === reply)
        .map((reply) => step(reply, send(from, { kind: reply }))),
  },
});

export const orderSaga = protocol({
  name: 'order-saga',
  roles: () => ({
    order: { count: 1, role: order },
    payment: { count: 1, role: payment },
    stock: { count: 1, role: stock },
  }),
});
