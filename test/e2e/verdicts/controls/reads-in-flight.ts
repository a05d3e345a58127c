// Money is conserved, counting the transfers in flight. The bound on messages prunes many steps.

import {
  invariant,
  messagesInFlight,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay'; amount: number }, 'bank'>();
const bank = role<number>({
  initial: () => 2,
  actions: {
    pay: (cash, { peers }) =>
      cash > 0 && peers.map((to) => step(cash - 1, send(to, { kind: 'pay', amount: 1 }))),
  },
  on: { pay: (cash, { amount }) => step(cash + amount) },
});
const model = protocol({
  name: 'banks',
  roles: () => ({ bank: { count: 3, role: bank, symmetric: true } }),
});

export const readsInFlight = spec(model, {
  about: 'money is conserved',
  bounds: { inFlight: messagesInFlight(2) },
  properties: [
    invariant(
      'conserved',
      ({ bank }, { inFlight }) => bank.reduce((sum, cash) => sum + cash, 0) + inFlight.size === 6,
    ),
    reachable('one bank has everything', ({ bank }) => bank.includes(6)),
  ],
});
