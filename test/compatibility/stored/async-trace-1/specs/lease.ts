import { FakeRedis, inEveryOrder, invariant, reachable, type Spec, spec } from 'holds';

const RELEASE =
  'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) else return 0 end';

/** A subclass adds a command. */
class Redis extends FakeRedis {
  async strlen(key: string): Promise<number> {
    return (await this.get(key))?.length ?? 0;
  }
}

/** Increments a counter by a read and a write, under a lock that expires. */
async function increment(redis: Omit<Redis, 'texts' | 'expiries'>, owner: string) {
  if ((await redis.set('lock', owner, 'PX', 1000, 'NX')) === null) return 'busy';
  const count = Number(await redis.get('count'));
  await redis
    .multi()
    .set('count', count + 1)
    .incr('writes')
    .expire('writes', 86_400)
    .exec();
  await redis.eval(RELEASE, 1, 'lock', owner);
  return redis.strlen('count');
}

const lease = inEveryOrder({
  name: 'lease',
  world: { redis: new Redis() },
  tasks: {
    ann: ({ redis }) => increment(redis, 'ann'),
    bob: ({ redis }) => increment(redis, 'bob'),
  },
});

export const leaseSpec: Spec = spec(lease, {
  about: 'a lock in Redis that expires',
  properties: [
    invariant('no update is lost', ({ redis: { texts } }) => texts['count'] === texts['writes']),
    reachable('both have written', ({ redis }) => redis.texts['count'] === '2'),
  ],
  variants: { paused: { set: { pause: 1 }, violates: 'no update is lost' } },
});
