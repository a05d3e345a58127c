import { because, invariant, reachable, type Spec, spec } from '../../checker/index.ts';
import { webhookTwice } from '../../models/field-bugs/webhook-twice.ts';

export const webhookTwiceSpec: Spec = spec(webhookTwice, {
  about: 'a webhook that is delivered twice must settle an order once',
  section: '11. Real-world bugs',
  properties: [
    invariant(
      'an order is settled once',
      ({ orders }) =>
        orders.settlements < 2 || because(`the order was settled ${orders.settlements} times`),
    ),
    reachable('the first webhook finds it settled', ({ webhook }) => webhook.result === 'known'),
  ],
  scopes: { 'comes twice': { duplication: 1 } },
  variants: { 'looks-first': { set: { looksFirst: true }, violates: 'an order is settled once' } },
});
