// A scope and a variant set `preemptions` and `maxSteps`, which stored digests cover under their former names.
import { FakeRedis, inEveryOrder, invariant, spec } from 'holds';

async function take(redis: Pick<FakeRedis, 'get' | 'set' | 'incr'>, isAtomic: boolean) {
  if (isAtomic) return (await redis.incr('taken')) === 1;
  if ((await redis.get('taken')) !== null) return false;
  await redis.set('taken', 1);
  return true;
}

const model = inEveryOrder({
  name: 'former-names',
  parameters: { isAtomic: true },
  world: { redis: new FakeRedis() },
  tasks: {
    ann: ({ redis }, { isAtomic }) => take(redis, isAtomic),
    bob: ({ redis }, { isAtomic }) => take(redis, isAtomic),
  },
});

export const formerNames = spec(model, {
  about: 'two buyers want one item',
  scopes: { small: { preemptions: 1, maxSteps: 20 } },
  properties: [invariant('one buyer gets the item', ({ ann, bob }) => !(ann.result && bob.result))],
  variants: {
    'reads-first': {
      set: { isAtomic: false, preemptions: 3, maxSteps: 10 },
      violates: 'one buyer gets the item',
    },
  },
});
