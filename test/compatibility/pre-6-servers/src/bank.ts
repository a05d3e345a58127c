import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
pool.on('error', () => {});

/** Runs `work` in a transaction. A connection that has failed is not used again. */
async function inTransaction(work: (client: pg.PoolClient) => Promise<unknown>) {
  const client = await pool.connect();
  client.on('error', () => {});
  try {
    await client.query('BEGIN');
    await work(client);
    await client.query('COMMIT');
    client.removeAllListeners('error');
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

/** Adds 10 to the balance by a read and a write, and tries once more after an error. */
export async function deposit(locksRow: boolean) {
  const attempt = () =>
    inTransaction(async (client) => {
      const lock = locksRow ? ' FOR UPDATE' : '';
      const { rows } = await client.query(`SELECT balance FROM accounts${lock}`);
      await client.query('UPDATE accounts SET balance = $1', [rows[0].balance + 10]);
    });
  await attempt().catch(attempt);
}

/** Locks the rows in the given order. */
export const order = (items: readonly string[]) =>
  inTransaction(async (client) => {
    for (const item of items)
      await client.query('UPDATE stock SET count = count - 1 WHERE item = $1', [item]);
  });
