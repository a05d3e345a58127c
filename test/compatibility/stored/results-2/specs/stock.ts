import { FakeRedis, inEveryOrder, invariant, reachable, type Spec, spec } from 'holds';

async function take(redis: Pick<FakeRedis, 'get' | 'set' | 'incr'>, isAtomic: boolean) {
  if (isAtomic) return (await redis.incr('taken')) === 1;
  if ((await redis.get('taken')) !== null) return false;
  await redis.set('taken', 1);
  return true;
}

const stock = inEveryOrder({
  name: 'stock',
  parameters: { isAtomic: true },
  world: { redis: new FakeRedis() },
  tasks: {
    ann: ({ redis }, { isAtomic }) => take(redis, isAtomic),
    bob: ({ redis }, { isAtomic }) => take(redis, isAtomic),
  },
});

export const stockSpec: Spec = spec(stock, {
  about: 'two buyers and one item, with the options tasks, preemptions and maxSteps',
  properties: [
    invariant('one buyer gets the item', ({ ann, bob }) => !(ann.result && bob.result)),
    reachable('bob gets the item', ({ bob }) => bob.result === true),
  ],
  scopes: { small: { preemptions: 1, maxSteps: 20 } },
  normalRun: 'bob gets the item',
  variants: { 'reads-first': { set: { isAtomic: false }, violates: 'one buyer gets the item' } },
});
