// This spec holds only because of `without` and `crashing`.
import { each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' }, 'client' | 'bank'>();

const client = role<null>({
  initial: () => null,
  actions: { pay: (me) => step(me, send('bank', { kind: 'pay' })) },
});
const bank = role<{ seen: boolean; charged: number }>({
  initial: () => ({ seen: false, charged: 0 }),
  durable: ['charged'],
  actions: { expire: (me) => me.seen && step({ ...me, seen: false }) },
  on: { pay: ({ seen, charged }) => !seen && step({ seen: true, charged: charged + 1 }) },
});

export const paySpec = spec(
  protocol({
    name: 'pay',
    roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
  }),
  {
    about: 'a repeated payment is charged once',
    without: ['expire'],
    crashing: ['client'],
    equalMessages: 'merged',
    faults: { crash: 1, restart: 1 },
    properties: [
      invariant(
        'charged once',
        each('bank', ({ charged }) => charged <= 1),
      ),
    ],
  },
);
