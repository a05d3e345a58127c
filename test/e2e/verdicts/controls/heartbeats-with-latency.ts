// A correct lease with heartbeats. The bound on messages is reached only after a duplication, and hides nothing: inFlight=6 gives HOLDS.

import { each, invariant, messagesInFlight, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'beat' },
  'holder' | 'server',
  'beat' | 'lease'
>();
const holder = role({
  initial: () => step(0, start('beat', 1)),
  timers: { beat: (me) => step(me, send('server', { kind: 'beat' }), start('beat', 1)) },
});
const server = role({
  initial: () => step('held', start('lease', 5)),
  on: { beat: (me) => me === 'held' && step(me, start('lease', 5)) },
  timers: { lease: () => step('lapsed') },
});
const model = protocol({
  name: 'beats',
  roles: () => ({ holder: { count: 1, role: holder }, server: { count: 1, role: server } }),
});

export const heartbeatsWithLatency = spec(model, {
  about: 'a lease is kept',
  synchronous: true,
  latency: { min: 0, max: 1 },
  faults: { duplication: 1 },
  bounds: { inFlight: messagesInFlight(2) },
  properties: [
    invariant(
      'the lease never lapses',
      each('server', (at) => at !== 'lapsed'),
    ),
  ],
});
