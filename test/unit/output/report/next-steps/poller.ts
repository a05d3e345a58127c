// Only the pending disconnect notices of this model grow.

import { invariant, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, send, close } = vocabulary<
  { kind: 'get' | 'reply' },
  'client' | 'server'
>();

const client = role<'idle' | 'waiting'>({
  initial: () => 'idle',
  actions: { poll: (at) => at === 'idle' && step('waiting', send('server', { kind: 'get' })) },
  on: { reply: () => step('idle', close('server')) },
  onDisconnect: (_, { reconnected }) => !reconnected && step('idle'),
});
const server = role<null>({
  initial: () => null,
  on: { get: (me, { from }) => step(me, send(from, { kind: 'reply' })) },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

export const poller = (fields: object) =>
  spec(protocol({ name: 'notices-pile-up', roles }), {
    about: 'a client opens a connection for each request',
    network: 'fifo',
    connections: 'all',
    properties: [invariant('one request at a time', (_, { inFlight }) => inFlight.size <= 1)],
    ...fields,
  });
