import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });
pool.on('error', () => {});

/** A server that caches the number of events. A slow reply to `read` is older than the result of `write`. */
export function counter(keepsNewest: boolean) {
  let cached = 0;
  return {
    get cached() {
      return cached;
    },
    async read() {
      const { rows } = await pool.query('SELECT id FROM events');
      cached = keepsNewest ? Math.max(cached, rows.length) : rows.length;
    },
    async write() {
      await pool.query("INSERT INTO events (name) VALUES ('visit')");
      cached = 1;
    },
  };
}
