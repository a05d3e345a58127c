// A bank forgets which deposits it has seen. The shortest trace has a torn write, but any crash would do.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

type Message = { kind: 'deposit'; id: string } | { kind: 'done' };
const { role, protocol, step, send } = vocabulary<Message, 'bank' | 'client'>();
const bank = role<{ balance: number; seen: readonly string[] }>({
  initial: () => ({ balance: 0, seen: [] }),
  durable: ['balance'], // The bug: seen is not durable.
  on: {
    deposit: (me, { from, id }) =>
      step(
        me.seen.includes(id) ? me : { balance: me.balance + 1, seen: [...me.seen, id] },
        send(from, { kind: 'done' }),
      ),
  },
});
const client = role<boolean>({
  initial: () => step(false, send('bank', { kind: 'deposit', id: 'a' })),
  on: { done: () => step(true) },
});

export const forgetfulBank = spec(
  protocol({
    name: 'torn-advice',
    roles: () => ({ bank: { count: 1, role: bank }, client: { count: 1, role: client } }),
  }),
  {
    about: 'a deposit counts once',
    faults: { crash: 1, restart: 1, tornWrite: 1, duplication: 1 },
    crashing: ['bank'],
    properties: [
      invariant(
        'counted once',
        each('bank', ({ balance }) => balance <= 1),
      ),
    ],
  },
);
