// A protocol whose processes make the sends and closes of a history. It leaves everything else to the checker's semantics.
import { type Spec, spec, vocabulary } from '../../../checker/index.ts';
import type { History, Message, Side } from './history.ts';

const { role, protocol, step, send, close } = vocabulary<Message, Side>();

/** The local state is the number of sends and closes so far. */
function roleOf({ events, serverHasHandler }: History, side: Side) {
  const peer = side === 'client' ? 'server' : 'client';
  const effects = events.flatMap((event) => {
    if (!('side' in event) || event.side !== side) return [];
    if (event.type === 'send') return [send(peer, event.message)];
    return event.type === 'close' ? [close(peer)] : [];
  });
  return role<number>({
    initial: () => 0,
    durable: 'everything',
    actions: {
      proceed(done) {
        const effect = effects[done];
        return effect !== undefined && step(done + 1, effect);
      },
    },
    on: {
      note: (done) => step(done),
      reply: (done) => step(done),
      request: (done, { from, id, connection }) =>
        step(done, send(from, { kind: 'reply', id, connection })),
    },
    ...((side === 'client' || serverHasHandler) && { onDisconnect: (done) => step(done) }),
  });
}

export function specOf(history: History, overtake: number): Spec {
  const roles = {
    client: { count: 1, role: roleOf(history, 'client') },
    server: { count: 1, role: roleOf(history, 'server') },
  };
  const breaks = history.events.filter(({ type }) => type === 'break').length;
  return spec(protocol({ name: 'history', roles: () => roles }), {
    about: 'a client and a server that repeat a recorded history',
    network: 'fifo',
    connections: 'all',
    crashing: ['client'],
    faults: { disconnect: breaks, crash: 1, restart: 1, overtake },
    properties: [],
  });
}
