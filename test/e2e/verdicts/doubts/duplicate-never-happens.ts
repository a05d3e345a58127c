// The bank charges for a duplicate, but no duplicate fits under the bound.

import { each, invariant, messagesInFlight, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' | 'paid' }, 'client' | 'bank'>();
const client = role({
  initial: () => 'new',
  actions: { pay: (me) => me === 'new' && step('waiting', send('bank', { kind: 'pay' })) },
  on: { paid: () => step('done') },
});
const bank = role({
  initial: () => 0,
  on: { pay: (n, { from }) => step(n + 1, send(from, { kind: 'paid' })) },
});

export const duplicateNeverHappens = spec(
  protocol({
    name: 'pay',
    roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
  }),
  {
    about: 'a payment counts once',
    faults: { duplication: 1 },
    bounds: { flight: messagesInFlight(1) },
    properties: [
      invariant(
        'once',
        each('bank', (n) => n <= 1),
      ),
    ],
  },
);
