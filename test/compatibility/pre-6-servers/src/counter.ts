import { Redis } from 'ioredis';

/** All requests share this connection. */
export const client = new Redis(process.env['REDIS_URL'] ?? '', { lazyConnect: true });

export async function visit(isAtomic: boolean) {
  if (isAtomic) await client.multi().incr('visits').set('seen', 'yes').exec();
  else await client.set('visits', Number(await client.get('visits')) + 1);
  return client.exists('visits');
}
