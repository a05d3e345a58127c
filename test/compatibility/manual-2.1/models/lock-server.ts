/**
 * A server that grants a lock to one client at a time: the textbook's centralised algorithm for mutual exclusion.
 * Left out: leases and retries, so it relies on a reliable network and on processes that never crash. Each client asks once.
 */
import { List } from 'immutable';
import { integer, type ProcessId, vocabulary } from 'holds';

type Message = { readonly kind: 'acquire' | 'granted' | 'release' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'server' | 'client'>();

/** The clients that have asked for the lock, in order; the first has it. */
const server = role<List<ProcessId>>({
  initial: () => List(),
  on: {
    acquire: (queue, { from }) =>
      step(queue.push(from), queue.isEmpty() && send(from, { kind: 'granted' })),
    release: (queue) => step(queue.shift(), sendAll(queue.slice(1, 2), { kind: 'granted' })),
  },
});

const client = role<'idle' | 'waiting' | 'inside' | 'done'>({
  initial: () => 'idle',
  actions: {
    ask: (at, { all }) =>
      at === 'idle' && step('waiting', sendAll(all('server'), { kind: 'acquire' })),
    leave: (at, { all }) =>
      at === 'inside' && step('done', sendAll(all('server'), { kind: 'release' })),
  },
  on: { granted: () => step('inside') },
});

export const lockServer = protocol({
  name: 'lock-server',
  parameters: { clients: integer(3, { from: 1, to: 5 }) },
  roles: ({ clients }) => ({
    server: { count: 1, role: server },
    client: { count: clients, role: client },
  }),
});
