// The main program, which places orders and delivers messages. Start it with `npx tsx service/run.ts`.
import type { Message } from '../models/order-saga.ts';
import { pool } from './database.ts';
import { handle } from './handle.ts';

interface Mail {
  readonly id: number;
  readonly saga: number;
  readonly sender: string;
  readonly receiver: keyof typeof handle;
  readonly message: Message;
}

// Simulate customers who double-click.
const placed = await pool.query(`select from states where process = 'order'`);
for (let saga = placed.rows.length + 1; saga <= 150; saga++)
  await Promise.all([1, 2].map(() => handle.order(saga, { act: 'place' })));
// In a real service, this loop or a queue consumer would run forever.
for (;;) {
  const { rows } = await pool.query<Mail>('select * from outbox order by id limit 20');
  if (rows.length === 0) break;
  console.log(`${rows.length} messages, the first for order ${rows[0]?.saga}`);
  await Promise.all(
    rows.map(({ id, saga, sender, receiver, message }) => {
      const process = handle[receiver];
      return process(saga, { receives: message, from: sender }, id);
    }),
  );
}
await pool.end();
