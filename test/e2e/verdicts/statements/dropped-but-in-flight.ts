/** A tick drops a message to a crashed process. */

import { invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ping' },
  'client' | 'server',
  'wait'
>();
const client = role({
  initial: () => 'idle',
  actions: {
    ask: (at) =>
      at === 'idle' && step('waiting', send('server', { kind: 'ping' }), start('wait', 1)),
  },
  timers: { wait: () => step('done') },
});
const server = role({
  initial: () => false,
  durable: 'everything',
  on: { ping: () => step(true) },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });
export const droppedPing = spec(protocol({ name: 'dropped-but-in-flight', roles }), {
  about: 'a ping to a crashed server',
  synchronous: true,
  faults: { crash: 1 },
  crashing: ['server'],
  properties: [
    invariant(
      'the ping has arrived or is in flight',
      ({ client, server }, { inFlight }) =>
        !client.includes('done') || server.includes(true) || [...inFlight].length > 0,
    ),
  ],
});
