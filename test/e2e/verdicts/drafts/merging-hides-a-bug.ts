// A shop sends two equal orders in one step, and the store does not check its stock.
import { each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'take' | 'beat' }, 'shop' | 'store'>();

const shop = role({
  initial: () => ({ ordered: false }),
  actions: {
    order: (me) =>
      !me.ordered &&
      step({ ordered: true }, send('store', { kind: 'take' }), send('store', { kind: 'take' })),
    beat: (me) => step(me, send('store', { kind: 'beat' })),
  },
});
const store = role({
  initial: () => ({ stock: 1 }),
  on: { take: ({ stock }) => step({ stock: stock - 1 }), beat: () => false },
});
const roles = () => ({ shop: { count: 1, role: shop }, store: { count: 1, role: store } });

export const orders = spec(protocol({ name: 'two-orders', roles }), {
  about: 'stock is never negative',
  properties: [
    invariant(
      'stock is not negative',
      each('store', ({ stock }) => stock >= 0),
    ),
  ],
});
