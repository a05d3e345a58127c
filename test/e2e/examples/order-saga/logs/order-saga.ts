// Maps the model's steps to the lines that the service logs, so that a test can validate its log.
import { logOf } from '../../../../../checker/index.ts';
import { orderSaga } from '../models/order-saga.ts';
import { orderSagaSpec } from '../specs/order-saga.ts';

export const orderSagaLog = logOf(orderSaga, orderSagaSpec, {
  state: {
    order: (now) => ({ now }),
    payment: (now) => ({ now }),
    stock: (now) => ({ now }),
  },
  message: ({ kind }, { from, to }) => ({ kind, from, to }),
});
