// Two equally short counterexamples, of which one has a broken connection that the bug does not need.
import {
  each,
  eventuallyAlways,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

// A process cannot leave a connection, so sockets are numbered by hand, and the browser's close event is an action.
type Message = { kind: 'open' | 'welcome'; socket: number };
const { role, protocol, step, send } = vocabulary<Message, 'client' | 'server'>();

const rules = rulebook({
  isCurrentSocket: (closed: number, current: number) => closed === current,
});

type Client = { connected: boolean; socket: number; closing: readonly number[] };
const client = role<Client>({
  initial: () =>
    step({ connected: false, socket: 0, closing: [] }, send('server', { kind: 'open', socket: 0 })),
  actions: {
    // The monitor has seen no ping for a while.
    reopen: ({ socket, closing }) =>
      socket < 2 &&
      step(
        { connected: false, socket: socket + 1, closing: [...closing, socket] },
        send('server', { kind: 'open', socket: socket + 1 }),
      ),
    closeEvent: (me) =>
      me.closing.map((closed) =>
        step({
          ...me,
          connected: me.connected && !rules.isCurrentSocket(closed, me.socket),
          closing: me.closing.filter((one) => one !== closed),
        }),
      ),
  },
  on: { welcome: (me, { socket }) => socket === me.socket && step({ ...me, connected: true }) },
  onDisconnect: (me) =>
    step(
      { ...me, connected: false, socket: me.socket + 1 },
      send('server', { kind: 'open', socket: me.socket + 1 }),
    ),
});

const server = role({
  initial: () => 'ready',
  on: { open: (me, { from, socket }) => step(me, send(from, { kind: 'welcome', socket })) },
});

const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

export const staleClose = spec(protocol({ name: 'needless-fault', rules, roles }), {
  about: 'a browser client replaces a silent WebSocket',
  network: 'fifo',
  connections: 'all',
  faults: { disconnect: 1 },
  properties: [
    eventuallyAlways(
      'the client can send',
      each('client', ({ connected }) => connected),
      { fairness: weak('deliver', 'closeEvent') },
    ),
    reachable(
      'a socket is replaced',
      some('client', ({ connected, socket }) => connected && socket > 0),
    ),
  ],
  variants: { bug: { set: { isCurrentSocket: true }, violates: 'the client can send' } },
});
