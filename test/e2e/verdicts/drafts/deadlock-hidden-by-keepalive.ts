// A client never resends a request that a broken connection loses. Its keep-alive timer always allows a step.
import { deadlockFree, each, spec, vocabulary } from 'holds';

type Message = { kind: 'request' | 'reply' | 'keepAlive' };
const { role, protocol, step, send, start } = vocabulary<Message, 'client' | 'server', 'idle'>();

const client = (keepAlive: boolean) =>
  role({
    initial: () =>
      step({ pending: true }, send('server', { kind: 'request' }), keepAlive && start('idle', 2)),
    on: { reply: () => step({ pending: false }) },
    timers: { idle: (me) => step(me, send('server', { kind: 'keepAlive' }), start('idle', 2)) },
  });
const server = role({
  initial: () => ({ served: false }),
  on: {
    request: (_, { from }) => step({ served: true }, send(from, { kind: 'reply' })),
    keepAlive: () => false,
  },
});
export const keepAliveModel = protocol({
  name: 'deadlock-hidden-by-keepalive',
  parameters: { keepAlive: true },
  roles: ({ keepAlive }) => ({
    client: { count: 1, role: client(keepAlive) },
    server: { count: 1, role: server },
  }),
});

export const hidden = spec(keepAliveModel, {
  about: 'a request is answered although the connection breaks',
  network: 'fifo',
  connections: 'all',
  equalMessages: 'merged',
  faults: { disconnect: 1 },
  properties: [
    deadlockFree('no request is left waiting', {
      final: each('client', ({ pending }) => !pending),
    }),
  ],
});
