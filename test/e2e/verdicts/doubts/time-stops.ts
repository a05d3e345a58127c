// Ping and pong follow each other without a tick, so the lease, which nothing renews, never lapses.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'ping' | 'pong' },
  'holder' | 'server',
  'beat' | 'lease'
>();

const holder = role({
  initial: () => step(0, send('server', { kind: 'ping' })),
  on: { pong: (me) => step(me, send('server', { kind: 'ping' })) },
});
const server = role({
  initial: () => step('held', start('lease', 2)),
  on: { ping: (me) => step(me, send('holder', { kind: 'pong' })) },
  timers: { lease: () => step('lapsed') },
});
const model = protocol({
  name: 'ping-pong',
  roles: () => ({ holder: { count: 1, role: holder }, server: { count: 1, role: server } }),
});

export const timeStops = spec(model, {
  about: 'ping pong',
  synchronous: true,
  properties: [
    invariant(
      'the lease never lapses',
      each('server', (at) => at !== 'lapsed'),
    ),
  ],
});
