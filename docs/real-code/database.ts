import { setTimeout } from 'node:timers/promises';
import { DatabaseError, Pool, type PoolClient } from 'pg';

const pool = new Pool();
// Without these listeners, a lost connection would crash the process.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

/** Serialization failure and deadlock: a retry may succeed. */
const CONFLICTS = ['40001', '40P01'];
const MAX_TRIES = 10;

export async function inTransaction<Result>(
  run: (client: PoolClient) => Promise<Result>,
): Promise<Result> {
  for (let tries = 1; ; tries++) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN ISOLATION LEVEL SERIALIZABLE');
      const result = await run(client);
      const { command } = await client.query('COMMIT');
      if (command !== 'COMMIT')
        throw new Error('Nothing was saved: the transaction was rolled back.');
      client.release();
      return result;
    } catch (error) {
      // Discard the connection if the rollback fails.
      await client.query('ROLLBACK').then(
        () => client.release(),
        () => client.release(true),
      );
      const isConflict = error instanceof DatabaseError && CONFLICTS.includes(error.code ?? '');
      if (!isConflict || tries === MAX_TRIES) throw error;
    }
    // Exponential backoff with jitter.
    await setTimeout(Math.random() * 2 ** tries);
  }
}
