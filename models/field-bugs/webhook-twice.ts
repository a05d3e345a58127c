/**
 * A shop with the Vendure plugins of Pinelab: one payment settled an order three times
 * (https://github.com/Pinelab-studio/pinelab-vendure-plugins/issues/620).
 *
 * The payment provider may send a webhook again before the first one is answered. Each call of the handler saw that the
 * order was open, and settled it.
 *
 * The fix: the database settles an order only if it is open, and says whether it did.
 *
 * This is code as a service has it, not a model. Left out: the payment itself, and other orders.
 */
import { inEveryOrder } from '../../checker/index.ts';

/** Stands in for the table of orders, with one order. */
class Orders {
  isSettled = false;
  settlements = 0;

  async settled() {
    return this.isSettled;
  }
  async settle() {
    this.isSettled = true;
    this.settlements++;
  }
  /** `update orders set settled = true where not settled`: whether it changed a row. */
  async settleIfOpen() {
    if (this.isSettled) return false;
    await this.settle();
    return true;
  }
}

/** Handles the webhook "this order is paid". */
const onPaid = async (orders: Pick<Orders, 'settleIfOpen'>) =>
  (await orders.settleIfOpen()) ? 'settled' : 'known';

/** The handler with the bug. */
async function looksAndSettles(orders: Pick<Orders, 'settled' | 'settle'>) {
  if (await orders.settled()) return 'known';
  await orders.settle();
  return 'settled';
}

export const webhookTwice = inEveryOrder({
  name: 'field-bugs/webhook-twice',
  parameters: { looksFirst: false },
  world: { orders: new Orders() },
  tasks: {
    webhook: ({ orders }, { looksFirst }) => (looksFirst ? looksAndSettles : onPaid)(orders),
  },
});
