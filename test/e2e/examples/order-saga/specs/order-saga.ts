// The spec includes the faults that the service faces: restarts and duplicated messages.
import { invariant, reachable, type Spec, spec } from '../../../../../checker/index.ts';
import { orderSaga } from '../models/order-saga.ts';

export const orderSagaSpec: Spec = spec(orderSaga, {
  about: 'an order: pay, reserve the item, and refund if it is sold out',
  properties: [
    invariant('a paying customer gets the item or a refund', ({ order, payment, stock }) =>
      order.every(
        (at) =>
          (at !== 'complete' || stock.every((item) => item === 'reserved')) &&
          (at !== 'cancelled' || payment.every(({ charged, refunded }) => charged === refunded)),
      ),
    ),
    invariant('nobody pays twice', ({ payment }) => payment.every(({ charged }) => charged < 2)),
    reachable('an order is complete', ({ order }) => order.every((at) => at === 'complete')),
    reachable('an order is cancelled', ({ order }) => order.every((at) => at === 'cancelled')),
  ],
  faults: { duplication: 2, crash: 1, restart: 1 },
});
