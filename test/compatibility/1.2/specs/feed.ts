import {
  each,
  eventually,
  integer,
  invariant,
  reachable,
  rulebook,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from '../checker/index.ts';

type Message =
  | { readonly kind: 'subscribe'; readonly after: number }
  | { readonly kind: 'event'; readonly id: number };
type Server = { readonly isSubscribed: boolean; readonly sent: number };

const { role, protocol, step, send } = vocabulary<Message, 'server' | 'client'>();

const rules = rulebook({
  resumesAt: (after: number, _sent: number) => after,
  endsSubscription: (reconnected: boolean) => !reconnected,
});

const server = (events: number) =>
  role<Server>({
    initial: () => ({ isSubscribed: false, sent: 0 }),
    on: {
      subscribe: ({ sent }, { after }) =>
        step({ isSubscribed: true, sent: rules.resumesAt(after, sent) }),
    },
    actions: {
      push: (me) =>
        me.isSubscribed &&
        me.sent < events &&
        step({ ...me, sent: me.sent + 1 }, send('client', { kind: 'event', id: me.sent + 1 })),
    },
    onDisconnect: (me, { reconnected }) =>
      rules.endsSubscription(reconnected) && step({ ...me, isSubscribed: false }),
  });

const client = role<{ readonly seen: readonly number[] }>({
  initial: () => step({ seen: [] }, send('server', { kind: 'subscribe', after: 0 })),
  on: { event: ({ seen }, { id }) => step({ seen: [...seen, id] }) },
  onDisconnect: (me, { peer }) =>
    step(me, send(peer, { kind: 'subscribe', after: me.seen.length })),
});

const model = protocol({
  name: 'feed',
  parameters: { events: integer(2, { from: 2, to: 30 }) },
  rules,
  roles: ({ events }) => ({
    server: { count: 1, role: server(events) },
    client: { count: 1, role: client },
  }),
});

const IN_ORDER = 'no event is skipped or repeated';
const CATCHES_UP = 'the client catches up';

export const feedSpec: Spec = spec(model, {
  about: 'a stream of events that survives a reconnect',
  network: 'fifo',
  connections: 'all',
  faults: { disconnect: 2 },
  properties: [
    invariant(
      IN_ORDER,
      each('client', ({ seen }) => seen.every((id, index) => id === index + 1)),
    ),
    eventually(
      CATCHES_UP,
      each('client', ({ seen }) => seen.length >= 2),
      { fairness: weak('deliver', 'push') },
    ),
    reachable(
      'two events arrive',
      some('client', ({ seen }) => seen.length === 2),
    ),
  ],
  variants: {
    'trusts-its-position': {
      set: { resumesAt: (_after: number, sent: number) => sent },
      violates: IN_ORDER,
    },
    'late-close': { set: { endsSubscription: () => true }, violates: CATCHES_UP },
  },
});
