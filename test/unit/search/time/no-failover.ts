/** An election that nobody repeats after the leader has crashed, which `eventually` does not notice. */

import {
  anyStep,
  eventually,
  randomTicks,
  reachable,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, sendAll, start, stop } = vocabulary<
  { kind: 'claim' | 'elected' },
  'node',
  'backoff' | 'listen'
>();

const node = role<'waiting' | 'claiming' | 'collided' | 'leader' | 'follower'>({
  initial: () => step('waiting', start('backoff', 1)),
  on: {
    claim: (at) => at === 'claiming' && step('collided'),
    // The bug: a follower never watches its leader.
    elected: () => step('follower', stop('backoff'), stop('listen')),
  },
  timers: {
    backoff: (_, { peers }) =>
      step('claiming', sendAll(peers, { kind: 'claim' }), start('listen', 1)),
    listen: (at, { peers }) =>
      at === 'claiming'
        ? step('leader', sendAll(peers, { kind: 'elected' }))
        : step('waiting', start('backoff', randomTicks(1, 3))),
  },
});

export const noFailover = spec(
  protocol({ name: 'no-failover', roles: () => ({ node: { count: 2, role: node } }) }),
  {
    about: 'a leader is elected, also after a crash',
    synchronous: true,
    faults: { crash: 1 },
    properties: [
      eventually(
        'a live node leads',
        some('node', (at, { self, world }) => at === 'leader' && world.isUp(self)),
        {
          fairness: weak(anyStep),
          probability: 1,
        },
      ),
      reachable(
        'a node leads after a crash',
        some('node', (at, { world }) => at === 'leader' && world.faults.crash === 1),
      ),
    ],
  },
);
