import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  type Core,
  type CoreOptions,
  coreOf,
  type Event,
  type Sendable,
  type Step,
} from '../checker/core/core-of.ts';
import type { Call, SequentialObject } from '../checker/index.ts';
import {
  type Answer,
  type CheckedTransactions,
  checkHistory,
  checkTransactions,
  type Operation,
  type RecordedTransaction,
  type TransactionOptions,
  transactions,
} from '../checker/library/check.ts';
import '../checker/library/vitest.ts';
import { shopLog } from '../logs/shop.ts';
import { type Message, Order, shops } from '../models/shop.ts';
import { shopSpec } from '../specs/shop.ts';

type Customer = Parameters<typeof customer.write>[0];

const options: CoreOptions = { log: shopLog, never: ['loss'], records: [Order] };
const shop = coreOf(shops, shopSpec, 'shop', { ...options, set: { customers: 2 } });
const customer = coreOf(shops, shopSpec, 'customer', { ...options, self: 'customer-2' });

/** States, messages and lines of a service that ran with commit 74154228. */
const stored = JSON.parse(readFileSync(new URL('../service.json', import.meta.url), 'utf8'));

test('a service goes on with what it has stored', () => {
  const before = { shop: shop.read(stored.shop), customer: customer.read(stored.customer) };
  expect(before.customer).toEqual({ at: 'waiting', thing: 'hat' });
  expect(before.shop.orders.first()).toEqual(Order({ thing: 'hat' }));
  expect([shop.write(before.shop), customer.write(before.customer)]).toEqual([
    stored.shop,
    stored.customer,
  ]);
  const [{ message, from }] = stored.sent;
  const [done, ...others] = customer.steps(before.customer, { receives: message, from });
  expect([done?.next.at, others]).toEqual(['done', []]);
  expect([...stored.lines, ...(done?.lines ?? [])]).toBeARunOf(shopLog);
  const receives: Sendable<Message> = { kind: 'order', thing: 'hat' };
  expect(shop.steps(before.shop, { receives, from: 'customer-2' })).toEqual([
    { next: before.shop, sent: stored.sent, timers: [], lines: [expect.anything()] },
  ]);
});

test('a process takes every kind of event', () => {
  const core: Core<Customer, Message> = customer;
  const after = (
    local: Customer,
    event: Event<Message>,
    timers = {},
  ): readonly Step<Customer, Message>[] => core.steps(local, event, timers);
  const [waiting] = after(core.first.next, { act: 'order', input: 'hat' });
  expect(waiting?.timers).toEqual([{ timer: 'remind', ticks: 1 }]);
  const now = waiting?.next ?? core.first.next;
  expect(after(now, { act: 'leave' }, { remind: 1 })).toEqual([]);
  expect(after(now, { act: 'leave' })[0]?.next.at).toBe('gone');
  expect(after(now, { act: 'remind' })[0]?.sent).toEqual(waiting?.sent);
  const { next } = shop.steps(shop.read(stored.shop), { restarts: true })[0] ?? shop.first;
  expect(shop.write(next)).toEqual(stored.shop);
});

test('recorded transactions are isolated', async () => {
  const lists = new Map<string, number[]>();
  const few: TransactionOptions = { clients: 3, transactions: 30, lists: 2, seed: 5 };
  let refused = 0;
  const run = async (operations: readonly Operation[], client: string): Promise<Answer[]> => {
    if (client === 'client 3' && refused++ === 0) throw 'refused';
    return operations.map(({ key, value }) => {
      const list = lists.get(key) ?? [];
      if (value !== undefined) lists.set(key, [...list, value]);
      return value === undefined ? list : undefined;
    });
  };
  const history: readonly RecordedTransaction[] = await transactions(run, {
    ...few,
    isRefusal: (error) => error === 'refused',
  });
  expect(history).toBeSerializable();
  expect(history).toBeIsolated('strictly serializable');
  const skew: readonly RecordedTransaction[] = ['x', 'y'].map((key, at) => ({
    ...{ client: key, from: at, to: at + 2, answers: [[], undefined] },
    operations: [
      { kind: 'read', key },
      { kind: 'append', key: key === 'x' ? 'y' : 'x', value: 1 },
    ],
  }));
  expect(skew).not.toBeSerializable();
  const checked: CheckedTransactions = checkTransactions(skew, 'serializable');
  expect(checked).toEqual({
    outcome: 'violated',
    strongest: 'snapshot isolation',
    anomaly: 'write skew',
    contradiction: skew,
    text: expect.stringContaining('Write skew (G2-item)'),
  });
});

test('a store may answer with anything where an object says ok', () => {
  const log: SequentialObject<Call<'add'>, 'ok', number> = {
    name: 'log',
    initial: 0,
    apply: (size) => [size + 1, 'ok'],
    okIsAnything: true,
  };
  const call = { client: 'ann', call: { kind: 'add' }, from: 0, to: 1, answer: 17 } as const;
  expect(checkHistory([call], log).outcome).toBe('holds');
});
