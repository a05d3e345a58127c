/** The shortest cycle is a tie of the draws. The cause is that the timer listen fires before the timer disk, whatever is drawn. */

import {
  anyStep,
  eventually,
  integer,
  randomTicks,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

type Node = 'waiting' | 'claiming' | 'collided' | 'leader';
const { role, protocol, step, sendAll, start, stop } = vocabulary<
  { kind: 'claim' | 'agree' },
  'node',
  'backoff' | 'listen' | 'disk'
>();

const node = (diskTicks: number) =>
  role<Node>({
    initial: () => step('waiting', start('backoff', randomTicks(1, 3))),
    on: {
      // A waiting node writes its consent to disk, and only then replies.
      claim: (at) =>
        at === 'waiting'
          ? step(at, start('disk', diskTicks), start('backoff', randomTicks(3, 4)))
          : step('collided'),
      agree: (at) => at === 'claiming' && step('leader', stop('listen')),
    },
    timers: {
      backoff: (_, { peers }) =>
        step('claiming', sendAll(peers, { kind: 'claim' }), start('listen', 2), stop('disk')),
      disk: (at, { peers }) => step(at, sendAll(peers, { kind: 'agree' })),
      listen: () => step('waiting', start('backoff', randomTicks(1, 3))),
    },
  });

const model = protocol({
  name: 'unlucky-loop',
  parameters: { diskTicks: integer(5, { from: 1, to: 9 }) },
  roles: ({ diskTicks }) => ({ node: { count: 2, role: node(diskTicks) } }),
});

export const unluckyLoop = spec(model, {
  about: 'a claim needs a reply that a slow disk delays',
  synchronous: true,
  properties: [
    eventually(
      'one wins',
      some('node', (at) => at === 'leader'),
      { fairness: weak(anyStep), probability: 1 },
    ),
  ],
});
