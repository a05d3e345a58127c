import { Redis } from 'ioredis';

const client = new Redis(process.env['REDIS_URL'] ?? '', { lazyConnect: true });
client.on('error', () => {});

const ENQUEUE_ONCE =
  "if redis.call('SETNX', KEYS[1], 1) == 1 then redis.call('RPUSH', KEYS[2], 'job') end";

export const countJobs = async () => (await client.llen('todo')) + (await client.llen('doing'));

/** Enqueues a job unless there is one, and then takes it with a blocking read. */
export async function work(countsFirst: boolean, pops: boolean) {
  if (!countsFirst) await client.eval(ENQUEUE_ONCE, 2, 'enqueued', 'todo');
  else if ((await countJobs()) === 0) await client.rpush('todo', 'job');
  if (!pops) await client.blmove('todo', 'doing', 'LEFT', 'LEFT', 5);
  else if (await client.blpop('todo', 5)) await client.rpush('doing', 'job');
}
