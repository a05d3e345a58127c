// A client forgets its retry budget when it is redirected. The bound on attempts prunes its fourth one.
import { atMost, each, invariant, spec, vocabulary } from 'holds';

type Client = { attempts: number; left: number; at: 'ready' | 'waiting' | 'done' };
const { role, protocol, step, send } = vocabulary<
  { kind: 'put' } | { kind: 'ok' } | { kind: 'busy' } | { kind: 'moved' },
  'client' | 'server'
>();

const client = role<Client>({
  initial: () => ({ attempts: 0, left: 3, at: 'ready' }),
  actions: {
    put: (me) =>
      me.at === 'ready' &&
      me.left > 0 &&
      step(
        { attempts: me.attempts + 1, left: me.left - 1, at: 'waiting' },
        send('server', { kind: 'put' }),
      ),
  },
  on: {
    ok: (me) => step({ ...me, at: 'done' }),
    busy: (me) => step({ ...me, at: 'ready' }),
    moved: (me) => step({ ...me, left: 3, at: 'ready' }),
  },
});
const server = role<{ served: number; isBusy: boolean }>({
  initial: () => ({ served: 0, isBusy: false }),
  actions: { toggle: (me) => step({ ...me, isBusy: !me.isBusy }) },
  on: {
    put: (me, { from }) =>
      step(
        { ...me, served: me.served + 1 },
        send(from, { kind: me.served === 10 ? 'moved' : me.isBusy ? 'busy' : 'ok' }),
      ),
  },
});

export const retrySpec = spec(
  protocol({
    name: 'retry-budget',
    roles: () => ({ client: { count: 4, role: client }, server: { count: 1, role: server } }),
  }),
  {
    about: 'clients give up after three attempts',
    bounds: { attempts: atMost(3, 'client', ({ attempts }) => attempts) },
    properties: [
      invariant(
        'at most three attempts',
        each('client', ({ attempts }) => attempts <= 3),
      ),
    ],
  },
);
