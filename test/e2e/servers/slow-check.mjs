// A check whose task sends some requests and then stalls, until a test sends it a signal. It imports the built package, which starts sooner.
import { inEveryOrder, invariant, postgres, redis, spec } from 'holds';
import { check } from 'holds/check';

const [url = '', mode, ...requests] = process.argv.slice(2);

async function withPostgres() {
  const { Pool } = (await import('pg')).default;
  const pool = new Pool({ connectionString: url });
  if (mode === 'connected') await pool.query('SELECT 1');
  const send = (sql) => pool.query(sql);
  return { server: postgres(url, mode === 'reset' ? { reset: () => {} } : {}), send };
}

async function withRedis() {
  const { Redis } = await import('ioredis');
  const client = new Redis(url);
  await client.ping();
  return { server: redis(url), send: (line) => client.call(...line.split(' ')) };
}

const { server, send } = await (url.startsWith('redis') ? withRedis() : withPostgres());

async function ann() {
  for (const request of requests) await send(request);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120_000);
}

await check(
  spec(inEveryOrder({ name: 'slow', world: { server }, tasks: { ann } }), {
    about: 'a check that is cut short',
    properties: [invariant('nothing', () => true)],
  }),
);
