import { FakeRedis, inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS } from '../src/timing.ts';

const model = inEveryOrder({
  name: 'webhook',
  world: { redis: new FakeRedis(), orders: new Ledger() },
  tasks: {
    async webhook({ redis, orders }) {
      if (await redis.set('seen', '1', 'EX', 300, 'NX')) await orders.add('settled');
    },
  },
});

const PROPERTY = 'the order is settled once';

export const webhook: Spec = spec(model, {
  about: 'a duplicate begins after a key of Redis has expired',
  faults: { ...NO_WAITS, duplication: 1 },
  properties: [invariant(PROPERTY, ({ orders }) => orders.entries.length <= 1)],
  variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
});
