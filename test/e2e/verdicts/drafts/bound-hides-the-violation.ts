// A bank forgets a payment in a crash. The bound prunes exactly the steps that charge twice.
import { atMost, each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' }, 'client' | 'bank'>();

const client = role<null>({
  initial: () => null,
  actions: { pay: (me) => step(me, send('bank', { kind: 'pay' })) },
});
const bank = role<{ seen: boolean; charged: number }>({
  initial: () => ({ seen: false, charged: 0 }),
  durable: ['charged'],
  on: { pay: ({ seen, charged }) => !seen && step({ seen: true, charged: charged + 1 }) },
});

export const paySpec = spec(
  protocol({
    name: 'charges',
    roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
  }),
  {
    about: 'a repeated payment is charged once',
    equalMessages: 'merged',
    faults: { crash: 1, restart: 1 },
    bounds: { charges: atMost(1, 'bank', ({ charged }) => charged) },
    properties: [
      invariant(
        'charged once',
        each('bank', ({ charged }) => charged <= 1),
      ),
    ],
  },
);
