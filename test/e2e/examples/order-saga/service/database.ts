// The database holds the state of each process, an outbox of undelivered messages, and the log. The variables PGHOST and PGUSER locate it.
import { Pool, type PoolClient } from 'pg';

export const pool = new Pool();
// Without these listeners, a lost connection would crash the process.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

// The lock serializes services that start concurrently.
await pool.query(`
  select pg_advisory_xact_lock(1);
  create table if not exists states (saga int, process text, state jsonb, primary key (saga, process));
  create table if not exists outbox (id serial primary key, saga int, sender text, receiver text, message jsonb);
  create table if not exists journal (id serial primary key, saga int, line jsonb);
`);

/** Runs statements in one transaction, and throws unless it commits. */
export async function transaction(run: (client: PoolClient) => Promise<void>): Promise<void> {
  const client = await pool.connect();
  try {
    await client.query('begin isolation level read committed');
    await run(client);
    // After a failed statement, COMMIT silently rolls back.
    const { command } = await client.query('commit');
    if (command !== 'COMMIT')
      throw new Error('Nothing was saved: the transaction was rolled back.');
    client.release();
  } catch (error) {
    // Discard the connection if the rollback fails.
    await client.query('rollback').then(
      () => client.release(),
      () => client.release(true),
    );
    throw error;
  }
}
