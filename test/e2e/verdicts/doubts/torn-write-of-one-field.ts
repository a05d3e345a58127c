// Both accounts are in one durable field, so no write is ever torn.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'db'>();
const db = role({
  initial: () => ({ disk: { a: 2, b: 0 } }),
  durable: ['disk'],
  actions: { move: ({ disk }) => disk.a > 0 && step({ disk: { a: disk.a - 1, b: disk.b + 1 } }) },
});

export const tornWriteOfOneField = spec(
  protocol({ name: 'ledger', roles: () => ({ db: { count: 1, role: db } }) }),
  {
    about: 'a transfer keeps the sum',
    faults: { crash: 1, tornWrite: 1 },
    properties: [
      invariant(
        'sum',
        each('db', ({ disk }) => disk.a + disk.b === 2),
      ),
    ],
  },
);
