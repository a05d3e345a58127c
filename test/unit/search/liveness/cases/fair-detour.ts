/** Strong fairness to `ping` needs a detour from the first cycle, and another outcome of `attempt` is nearest to that detour. */

import {
  atRandom,
  each,
  eventually,
  spec,
  strong,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();

const node = role<'idle' | 'resting' | 'pinging' | 'trying' | 'waiting' | 'done'>({
  initial: () => 'idle',
  actions: {
    begin: (at) => at === 'idle' && step('trying'),
    rest: (at) => at === 'idle' && step('resting'),
    attempt: (at) => at === 'trying' && atRandom([step('idle'), step('waiting')]),
    reset: (at) => (at === 'waiting' || at === 'resting') && step('idle'),
    ping: (at) => (at === 'waiting' || at === 'resting') && step('pinging'),
    pong: (at) => at === 'pinging' && step('resting'),
  },
});

export const fairDetour = spec(
  protocol({ name: 'fair-detour', roles: () => ({ node: { count: 1, role: node } }) }),
  {
    about: 'a node gets done',
    properties: [
      eventually(
        'it is done',
        each('node', (at) => at === 'done'),
        { fairness: [weak('begin', 'attempt', 'reset', 'pong'), strong('ping')], probability: 1 },
      ),
    ],
  },
);
