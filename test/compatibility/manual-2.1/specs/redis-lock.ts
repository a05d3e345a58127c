// `FakeRedis` with a key that expires, `longestCall` and `pause`.
import { FakeRedis, inEveryOrder, invariant, reachable, spec } from 'holds';

async function increment({ redis }: { redis: Pick<FakeRedis, 'get' | 'set' | 'del'> }) {
  if ((await redis.set('lock', 'taken', 'PX', 1000, 'NX')) === null) return 'busy';
  await redis.set('count', Number(await redis.get('count')) + 1);
  await redis.del('lock');
  return 'counted';
}

const model = inEveryOrder({ name: 'redis-lock', world: { redis: new FakeRedis() }, tasks: { ann: increment, bob: increment } });

export const redisLock = spec(model, {
  about: 'a lock in Redis expires',
  faults: { longestCall: 999 },
  properties: [
    invariant('no update is lost', ({ redis, ann, bob }) => ann.result !== 'counted' || bob.result !== 'counted' || redis.texts['count'] === '2'),
    reachable('both have counted', ({ redis }) => redis.texts['count'] === '2'),
  ],
  variants: { paused: { set: { pause: 1 }, violates: 'no update is lost' } },
});
