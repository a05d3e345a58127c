import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
pool.on('error', () => {});

const insert = async (): Promise<number> =>
  (await pool.query("INSERT INTO events (name) VALUES ('visit') RETURNING id")).rows[0].id;

/** Records two equal events, and returns whether the first got the lower id. */
export async function recordTwice(isConcurrent: boolean) {
  const [first, second] = isConcurrent
    ? await Promise.all([insert(), insert()])
    : [await insert(), await insert()];
  return first < second;
}
