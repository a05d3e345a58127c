// A duplicate breaks the barrier only in the scope that declares none.

import { integer, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'ready' }, 'leader' | 'follower'>();
const leader = role({
  initial: () => ({ heard: 0 }),
  on: { ready: ({ heard }) => step({ heard: heard + 1 }) },
});
const follower = role({
  initial: () => ({ ready: false }),
  actions: {
    prepare: ({ ready }) => !ready && step({ ready: true }, send('leader', { kind: 'ready' })),
  },
});

const model = protocol({
  name: 'barrier',
  parameters: { followers: integer(1, { from: 1, to: 4 }) },
  roles: ({ followers }) => ({
    leader: { count: 1, role: leader },
    follower: { count: followers, role: follower },
  }),
});
export const barrier = spec(model, {
  about: 'a leader counts the followers that are ready',
  scopes: { 'two nodes': { duplication: 1 }, 'three nodes': { followers: 2 } },
  properties: [
    invariant('the barrier opens only when all are ready', ({ leader, follower }) =>
      leader.every(({ heard }) => heard < follower.size || follower.every(({ ready }) => ready)),
    ),
  ],
});
