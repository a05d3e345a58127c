import { deadlockFree, each, invariant, spec, vocabulary } from 'holds';

type Message = { kind: 'hello' | 'welcome'; socket: number };
type Client = { socket: number; session: number | null };

const { role, protocol, step, send, close } = vocabulary<Message, 'server' | 'client'>();

const client = role<Client>({
  initial: () => step({ socket: 1, session: null }, send('server', { kind: 'hello', socket: 1 })),
  on: { welcome: (me, { socket }) => socket === me.socket && step({ ...me, session: socket }) },
  actions: {
    refresh: ({ socket }) =>
      socket === 1 &&
      step(
        { socket: 2, session: null },
        close('server'),
        send('server', { kind: 'hello', socket: 2 }),
      ),
  },
  onDisconnect: (me, { reconnected }) => !reconnected && step({ ...me, session: null }),
});

const server = role<null>({
  initial: () => null,
  on: { hello: (me, { from, socket }) => step(me, send(from, { kind: 'welcome', socket })) },
});

const model = protocol({
  name: 'refresh',
  roles: () => ({ server: { count: 1, role: server }, client: { count: 1, role: client } }),
});

export const refreshSpec = spec(model, {
  about: 'a client replaces its socket',
  accept: { 'unreached-branch: reconnected in onDisconnect': 'without faults, only the replaced socket ends' },
  network: 'fifo',
  connections: ['hello'],
  properties: [
    deadlockFree('the client ends up with a session', {
      final: each('client', ({ session }) => session !== null),
    }),
    invariant(
      'the session is that of the newest socket',
      each('client', ({ socket, session }) => (session ?? socket) === socket),
    ),
  ],
});
