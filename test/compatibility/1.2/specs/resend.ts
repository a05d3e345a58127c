import { deadlockFree, each, invariant, type Spec, spec, vocabulary } from '../checker/index.ts';

type Message = { readonly kind: 'charge' | 'charged'; readonly id: number };
type Client = { readonly requests: number; readonly confirmed: number };

const { role, protocol, step, send } = vocabulary<Message, 'server' | 'client'>();

const client = (resends: boolean) =>
  role<Client>({
    initial: () => ({ requests: 0, confirmed: 0 }),
    actions: {
      pay: (me) =>
        me.requests === me.confirmed &&
        me.requests < 2 &&
        step(
          { ...me, requests: me.requests + 1 },
          send('server', { kind: 'charge', id: me.requests + 1 }),
        ),
    },
    on: { charged: (me, { id }) => step({ ...me, confirmed: Math.max(me.confirmed, id) }) },
    onDisconnect: (me, { peer }) =>
      resends &&
      me.requests > me.confirmed &&
      step(me, send(peer, { kind: 'charge', id: me.requests })),
  });

const server = (deduplicates: boolean) =>
  role<{ readonly charges: readonly number[] }>({
    initial: () => ({ charges: [] }),
    durable: ['charges'],
    on: {
      charge: ({ charges }, { from, id }) =>
        step(
          { charges: deduplicates && charges.includes(id) ? charges : [...charges, id] },
          send(from, { kind: 'charged', id }),
        ),
    },
  });

const model = protocol({
  name: 'resend',
  parameters: { resends: true, deduplicates: true },
  roles: ({ resends, deduplicates }) => ({
    server: { count: 1, role: server(deduplicates) },
    client: { count: 1, role: client(resends) },
  }),
});

const ONCE = 'nothing is charged twice';
const REPLY = 'every request gets a reply';

export const resendSpec: Spec = spec(model, {
  about: 'a client repeats its request when the server crashes',
  network: 'fifo',
  connections: 'all',
  faults: { crash: 1, restart: 1 },
  crashing: ['server'],
  properties: [
    invariant(
      ONCE,
      each('server', ({ charges }) => new Set(charges).size === charges.length),
    ),
    deadlockFree(REPLY, { final: each('client', ({ confirmed }) => confirmed === 2) }),
  ],
  variants: {
    'charges-again': { set: { deduplicates: false }, violates: ONCE },
    'never-resends': { set: { resends: false }, violates: REPLY },
  },
});
