// The bound on messages stops the clock before the slow heartbeat is overdue.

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
  initial: () => step('held', start('lease', 4)),
  on: { beat: (me) => me === 'held' && step(me, start('lease', 4)) },
  timers: { lease: () => step('lapsed') },
});
const model = protocol({
  name: 'slow-beat',
  roles: () => ({ holder: { count: 1, role: holder }, server: { count: 1, role: server } }),
});

export const latencyLimited = spec(model, {
  about: 'slow beat',
  synchronous: true,
  latency: { min: 0, max: 4 },
  bounds: { inFlight: messagesInFlight(2) },
  properties: [
    invariant(
      'the lease never lapses',
      each('server', (at) => at !== 'lapsed'),
    ),
  ],
});
