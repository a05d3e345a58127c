// A program that changes both servers in a check, leaves a transaction open and late requests outstanding, and then waits for a signal or exits.
import { Redis } from 'ioredis';
import pg from 'pg';
import { postgres, redis } from '../../../checker/async/servers/server.ts';
import { ByHand } from './by-hand.ts';

const [postgresUrl = '', redisUrl = '', ending] = process.argv.slice(2);

await ByHand.run({ db: postgres(postgresUrl), cache: redis(redisUrl) }, async (hand) => {
  const pool = new pg.Pool({ connectionString: postgresUrl, max: 1 });
  const ann = hand.start('ann', async () => {
    await new Redis(redisUrl).set('leftover', 1);
    await pool.query('INSERT INTO notes VALUES (2)');
    await pool.query('BEGIN; UPDATE notes SET id = id + 10');
  });
  await hand.steps(ann, ann, ann);
  for (const fault of ['loss', 'crash']) {
    const client = new pg.Client(postgresUrl).on('error', () => undefined);
    const writer = hand.start('bob', async () => {
      await client.connect();
      await client.query('BEGIN; SELECT pg_advisory_lock_shared(1); INSERT INTO notes VALUES (3)');
      await client.query('COMMIT');
    });
    await hand.step(writer);
    const setter = hand.start('cem', () =>
      new Redis(redisUrl, { retryStrategy: () => null })
        .on('error', () => undefined)
        .set('late', 1),
    );
    for (const task of [writer, setter]) {
      const connection = await hand.connectionOf(task);
      if (fault === 'loss') connection.resetClientEnd(task);
      else hand.servers.keepServerEnd(connection, task);
    }
  }
  console.log('changed');
  if (ending === 'exit') process.exit(3);
  await new Promise(() => undefined);
});
