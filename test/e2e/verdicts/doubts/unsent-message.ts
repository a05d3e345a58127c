// The retry is created but never sent, so the double charge cannot happen.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' }, 'client' | 'bank'>();

const client = role({
  initial: () => 0,
  actions: {
    pay: (n) => n === 0 && step(1, send('bank', { kind: 'pay' })),
    retry: (n) => {
      if (n !== 1) return false;
      send('bank', { kind: 'pay' });
      return step(2);
    },
  },
});
const bank = role({ initial: () => 0, on: { pay: (n) => step(n + 1) } });
const model = protocol({
  name: 'lost-retry',
  roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
});

export const unsentMessage = spec(model, {
  about: 'lost retry',
  properties: [
    invariant(
      'charged once',
      each('bank', (n) => n <= 1),
    ),
  ],
});
