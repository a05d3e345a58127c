import { each, eventually, invariant, reachable, some, spec, vocabulary, weak } from 'holds';

type Message = { kind: 'subscribe'; after: number } | { kind: 'event'; id: number };
type Server = { isSubscribed: boolean; sent: number };

const { role, protocol, step, send } = vocabulary<Message, 'server' | 'client'>();

const server = role<Server>({
  initial: () => ({ isSubscribed: false, sent: 0 }),
  on: {
    subscribe: (_, { after }) => step({ isSubscribed: true, sent: after }),
  },
  actions: {
    push: (me) =>
      me.isSubscribed &&
      me.sent < 2 &&
      step({ ...me, sent: me.sent + 1 }, send('client', { kind: 'event', id: me.sent + 1 })),
  },
  onDisconnect: (me, { reconnected }) => !reconnected && step({ ...me, isSubscribed: false }),
});

const client = role<{ seen: readonly number[] }>({
  initial: () => step({ seen: [] }, send('server', { kind: 'subscribe', after: 0 })),
  on: { event: ({ seen }, { id }) => step({ seen: [...seen, id] }) },
  onDisconnect: (me, { peer }) => step(me, send(peer, { kind: 'subscribe', after: me.seen.length })),
});

const model = protocol({
  name: 'feed',
  roles: () => ({ server: { count: 1, role: server }, client: { count: 1, role: client } }),
});

export const feedSpec = spec(model, {
  about: 'a stream of events that survives a reconnect',
  network: 'fifo',
  connections: 'all',
  faults: { disconnect: 1 },
  properties: [
    eventually('the client catches up', each('client', ({ seen }) => seen.length === 2), {
      fairness: weak('deliver', 'push'),
    }),
    invariant('no event is skipped or repeated', each('client', ({ seen }) => seen.every((id, index) => id === index + 1))),
    reachable('both events arrive', some('client', ({ seen }) => seen.length === 2)),
  ],
});
