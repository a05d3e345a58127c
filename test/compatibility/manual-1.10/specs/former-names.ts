// The manual calls `runs`, `interruptions` and `answers` former names. Renaming them must not change the digest of the variant.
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
  runs: {
    ann: ({ redis }, { isAtomic }) => take(redis, isAtomic),
    bob: ({ redis }, { isAtomic }) => take(redis, isAtomic),
  },
});

export const formerNames = spec(model, {
  about: 'two buyers want one item',
  scopes: { small: { interruptions: 1, answers: 20 } },
  properties: [invariant('one buyer gets the item', ({ ann, bob }) => !(ann.result && bob.result))],
  variants: {
    'reads-first': { set: { isAtomic: false, interruptions: 3, answers: 10 }, violates: 'one buyer gets the item' },
  },
});
