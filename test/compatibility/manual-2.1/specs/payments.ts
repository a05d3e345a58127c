import { atMost, each, eventually, invariant, reachable, some, spec, strong, weak } from 'holds';
import { payments } from '../models/payments.ts';

export const paymentsSpec = spec(payments, {
  about: 'a client pays and the bank records each payment once',
  properties: [
    invariant(
      'no payment is recorded twice',
      each('bank', ({ ledger }) => ledger.toSet().size === ledger.size),
    ),
    invariant('confirmed payments are recorded', ({ client, bank }) =>
      client.every(({ paid }) => bank.every(({ ledger }) => paid === 0 || ledger.includes(paid))),
    ),
    reachable('a payment is made', some('client', ({ paid }) => paid > 0)),
    reachable('the bank crashes before it replies', ({ client, bank }, { inFlight, isUp }) =>
      inFlight.isEmpty() &&
      client.every(({ paid }) => paid === 0) &&
      bank.every(({ ledger }, id) => ledger.size > 0 && !isUp(id)),
    ),
    eventually(
      'the first payment is made',
      each('client', ({ paid }) => paid > 0),
      { fairness: [weak('pay', 'tick', 'timer retry', 'restart', 'heal'), strong('deliver')] },
    ),
  ],
  equalMessages: 'merged',
  connections: 'all',
  scopes: {
    'message loss': { loss: 'unlimited' },
    'one crash': { crash: 1, restart: 1 },
    'any network': { network: 'any', crash: 'unlimited', restart: 'unlimited' },
    'two payments': { payments: 2 },
    'one partition': { partition: 1 },
  },
  bounds: { payments: atMost(1, 'client', ({ paid }) => paid) },
  variants: {
    'accepts-any-reply': {
      set: { isExpected: true },
      violates: 'confirmed payments are recorded',
    },
  },
});
