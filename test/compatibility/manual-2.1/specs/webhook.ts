import { inEveryOrder, invariant, reachable, spec } from 'holds';

/** The code under test, which you would import. */
async function onPaid(orders: Pick<Orders, 'isSettled' | 'settle'>) {
  if (await orders.isSettled()) return 'known';
  return (await orders.settle()) ? 'settled' : 'known';
}

/** A fake database, as in a unit test. Each method is atomic. */
class Orders {
  settled = 0;
  async isSettled() { return this.settled > 0; }
  async settle() {
    if (this.settled > 0) return false;
    this.settled++;
    return true;
  }
}

const webhook = inEveryOrder({
  name: 'webhook',
  world: { orders: new Orders() },
  tasks: { webhook: ({ orders }) => onPaid(orders) },
});

export const webhookSpec = spec(webhook, {
  about: 'a webhook that may be delivered twice',
  faults: { duplication: 1 },
  properties: [
    invariant('an order is settled once', ({ orders }) => orders.settled < 2),
    reachable('the order is settled', ({ webhook }) => webhook.result === 'settled'),
  ],
});
