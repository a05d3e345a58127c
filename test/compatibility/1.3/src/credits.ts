import { Redis } from 'ioredis';

const client = new Redis(process.env['REDIS_URL'] ?? '', { lazyConnect: true });
client.on('error', () => {});

/** Grants one credit, yields to the event loop, and returns the balance. */
export async function credit(isIdempotent: boolean) {
  await (isIdempotent ? client.set('credits', 1) : client.incr('credits'));
  await new Promise((resolve) => setImmediate(resolve));
  return Number(await client.get('credits'));
}
