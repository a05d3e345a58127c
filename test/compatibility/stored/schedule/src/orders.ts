import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
pool.on('error', () => {});

/** Places an order unless there is one. Without a key, only the query prevents a second. */
export async function placeOrder(key: string | null) {
  const { rows } = await pool.query('SELECT key FROM orders');
  if (rows.length === 0)
    await pool.query('INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING', [key]);
}
