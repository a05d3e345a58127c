// A torn write breaks the sum, but the spec allows no crash.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'db'>();
const db = role({
  initial: () => ({ a: 2, b: 0 }),
  durable: ['a', 'b'],
  actions: { move: (me) => me.a > 0 && step({ a: me.a - 1, b: me.b + 1 }) },
});

export const tornWriteWithoutACrash = spec(
  protocol({ name: 'ledger', roles: () => ({ db: { count: 1, role: db } }) }),
  {
    about: 'a transfer keeps the sum',
    faults: { tornWrite: 1 },
    properties: [
      invariant(
        'sum',
        each('db', (d) => d.a + d.b === 2),
      ),
    ],
  },
);
