import { type LogMapping, logOf } from '../checker/index.ts';
import { shops } from '../models/shop.ts';
import { shopSpec } from '../specs/shop.ts';

/** The names of customers are ids of 64 bits. */
export const shopLog: LogMapping = logOf(shops, shopSpec, {
  names: { customer: ['9007199254740993', '9007199254740995'] },
  state: {
    shop: ({ orders }) => ({ things: orders.toList().map(({ thing }) => thing) }),
    customer: ({ at }) => ({ at }),
  },
  message: (message, { from, to }) => ({ ...message, from, to }),
});
