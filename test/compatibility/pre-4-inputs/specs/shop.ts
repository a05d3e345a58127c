import { invariant, reachable, type Spec, spec } from '../checker/index.ts';
import { shops } from '../models/shop.ts';

export const shopSpec: Spec = spec(shops, {
  about: 'customers who order something',
  properties: [
    invariant('each bill has a number of its own', ({ shop }) =>
      shop.every(({ orders }) => orders.groupBy(({ bill }) => bill).size === orders.size),
    ),
    invariant('the shop knows who has paid', ({ shop, customer }) =>
      customer.every(({ at }, id) => at !== 'done' || shop.every(({ orders }) => orders.has(id))),
    ),
    reachable('all have a bill', ({ customer }) => customer.every(({ at }) => at === 'done')),
  ],
  faults: { duplication: 1, crash: 1, restart: 1 },
  rising: { bill: 3 },
  variants: {
    forgetful: { forgets: { shop: ['orders'] }, violates: 'the shop knows who has paid' },
  },
});
