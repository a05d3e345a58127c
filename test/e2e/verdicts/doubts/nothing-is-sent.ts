// The client never sends, so no handler runs.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<{ kind: 'charge' }, 'client' | 'bank'>();
const client = role({ initial: () => 0, actions: { pay: (n) => n < 2 && step(n + 1) } });
const bank = role({ initial: () => 0, on: { charge: (n) => step(n + 1) } });
const model = protocol({
  name: 'silent',
  roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
});

export const nothingIsSent = spec(model, {
  about: 'one charge',
  properties: [
    invariant(
      'one charge',
      each('bank', (n) => n <= 1),
    ),
  ],
});
