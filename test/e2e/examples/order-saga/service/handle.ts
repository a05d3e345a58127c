// Runs the checked model with `holds/core`. A message leaves the outbox in the same transaction that processes it.
import type { PoolClient } from 'pg';
import { type Core, coreOf, type Event } from '../../../../../checker/systems/service/core-of.ts';
import { orderSagaLog } from '../logs/order-saga.ts';
import { type Message, orderSaga } from '../models/order-saga.ts';
import { orderSagaSpec } from '../specs/order-saga.ts';
import { transaction } from './database.ts';

/** Adds a step's messages to the outbox, and its lines to the log. */
async function saveOutput(
  client: PoolClient,
  saga: number,
  { sent, lines }: Pick<Core<unknown, Message>['first'], 'sent' | 'lines'>,
) {
  for (const { from, to, message } of sent)
    await client.query(
      'insert into outbox (saga, sender, receiver, message) values ($1, $2, $3, $4)',
      [saga, from, to, message],
    );
  for (const line of lines)
    await client.query('insert into journal (saga, line) values ($1, $2)', [saga, line]);
}

/** Takes one step, and saves the state, messages and log lines atomically. */
const handler =
  <Local>(process: string, core: Core<Local, Message>, picksLast = (_saga: number) => false) =>
  (saga: number, event: Event<Message>, received = 0) =>
    transaction(async (client) => {
      await client.query('delete from outbox where id = $1', [received]);
      // Insert first, so that concurrent events have a row to lock.
      const { rowCount: isNew } = await client.query(
        'insert into states values ($1, $2, $3) on conflict do nothing',
        [saga, process, JSON.stringify(core.write(core.first.next))],
      );
      const { rows } = await client.query(
        'select state from states where saga = $1 and process = $2 for update',
        [saga, process],
      );
      const steps = core.steps(core.read(rows[0].state), event);
      // If the model allows several steps, the application picks one.
      const step = steps.at(picksLast(saga) ? -1 : 0);
      for (const { next, sent, lines } of [isNew ? core.first : [], step ?? []].flat()) {
        await client.query('update states set state = $3 where saga = $1 and process = $2', [
          saga,
          process,
          JSON.stringify(core.write(next)),
        ]);
        await saveOutput(client, saga, { sent, lines });
      }
    });

// The outbox may duplicate messages, but never loses them.
const options = { log: orderSagaLog, never: ['loss'] } as const;

export const handle = {
  order: handler('order', coreOf(orderSaga, orderSagaSpec, 'order', options)),
  payment: handler('payment', coreOf(orderSaga, orderSagaSpec, 'payment', options)),
  // The model allows both replies. Here, every third item is sold out.
  stock: handler(
    'stock',
    coreOf(orderSaga, orderSagaSpec, 'stock', options),
    (saga) => saga % 3 === 0,
  ),
};
