import { inEveryOrder, invariant, postgres, reachable, type Spec, spec } from 'holds';
import { placeOrder } from '../src/orders.ts';

const model = inEveryOrder({
  name: 'orders',
  parameters: { hasKey: true },
  world: { db: postgres<{ orders: { key: string | null }[] }>(process.env['DATABASE_URL']) },
  tasks: {
    ann(_, { hasKey }) {
      const attempt = () => placeOrder(hasKey ? 'ann' : null);
      return attempt().catch(attempt);
    },
  },
});

const ONCE = 'at most one order';

export const ordersSpec: Spec = spec(model, {
  about: 'an insert can arrive after its client has looked for it',
  faults: { loss: 1 },
  properties: [
    invariant(ONCE, ({ db }) => db.orders.length <= 1),
    reachable('the order is placed', ({ db }) => db.orders.length === 1),
  ],
  variants: {
    'looks-first': { set: { hasKey: false }, violates: ONCE },
    'looks-after-a-crash': {
      set: { hasKey: false, loss: 0, crash: 1, restart: 1 },
      violates: ONCE,
    },
  },
});
