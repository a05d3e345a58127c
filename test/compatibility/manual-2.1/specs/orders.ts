import { each, invariant, spec, vocabulary } from 'holds';

type Message = { kind: 'order' | 'check' | 'isNew' | 'ship' | 'done' | 'acknowledge' };
const { role, protocol, step, send } = vocabulary<Message, 'queue' | 'consumer' | 'database'>();

const queue = role<{ deliveries: number; isDeleted: boolean }>({
  initial: () => ({ deliveries: 0, isDeleted: false }),
  actions: {
    deliver: (me, { all }) =>
      !me.isDeleted &&
      me.deliveries < 2 &&
      all('consumer').map((to) => step({ ...me, deliveries: me.deliveries + 1 }, send(to, { kind: 'order' }))),
  },
  on: { acknowledge: (me) => step({ ...me, isDeleted: true }) },
});
const consumer = role<null>({
  initial: () => null,
  on: {
    order: () => step(null, send('database', { kind: 'check' })),
    isNew: () => step(null, send('database', { kind: 'ship' })),
    done: () => step(null, send('queue', { kind: 'acknowledge' })),
  },
});
const database = role<number>({
  initial: () => 0,
  on: {
    check: (shipped, { from }) => step(shipped, send(from, { kind: shipped === 0 ? 'isNew' : 'done' })),
    ship: (shipped, { from }) => step(shipped === 0 ? 1 : shipped, send(from, { kind: 'done' })),
  },
});
const roles = () => ({
  queue: { count: 1, role: queue },
  consumer: { count: 2, role: consumer },
  database: { count: 1, role: database },
});

export const orders = spec(protocol({ name: 'orders', roles }), {
  about: 'an order is shipped once, although it can be delivered twice',
  properties: [invariant('shipped at most once', each('database', (shipped) => shipped <= 1))],
});
