import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

type Shop = { stock: { left: number }; orders: number; refused: number };
const { role, protocol, step, send } = vocabulary<
  { kind: 'order'; items: number },
  'client' | 'shop'
>();

// The bug: a bulk order is not compared with the stock. Its branch also writes into a shallow copy.
function reserve(shop: Shop, items: number): Shop {
  if (shop.stock.left <= 0) throw new Error('sold out');
  const next = { ...shop, orders: shop.orders + 1 };
  if (items === 1) next.stock = { left: shop.stock.left - 1 };
  else next.stock.left -= items;
  return next;
}

const shop = role<Shop>({
  initial: () => ({ stock: { left: 2 }, orders: 0, refused: 0 }),
  on: {
    order(me, { items }) {
      try {
        return step(reserve(me, items));
      } catch {
        return step({ ...me, refused: me.refused + 1 });
      }
    },
  },
});
const client = role<boolean>({
  initial: () => false,
  actions: {
    order: (done) =>
      !done && [1, 2].map((items) => step(true, send('shop', { kind: 'order', items }))),
  },
});
const roles = () => ({ client: { count: 3, role: client }, shop: { count: 1, role: shop } });

export const caughtWrite = spec(protocol({ name: 'caught-write', roles }), {
  about: 'a shop refuses the orders that it cannot serve',
  properties: [
    invariant(
      'nothing is oversold',
      each('shop', ({ stock }) => stock.left >= 0),
    ),
  ],
});
