import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
pool.on('error', () => {});

const insert = (key: string) =>
  pool.query('INSERT INTO payments VALUES ($1) ON CONFLICT DO NOTHING', [key]);

/** Records a payment, and tries once more after an error. */
export async function pay(keepsKey: boolean, retries: boolean) {
  await insert('first').catch(async () => retries && insert(keepsKey ? 'first' : 'second'));
}
