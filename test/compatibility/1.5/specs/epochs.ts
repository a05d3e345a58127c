import {
  alwaysEventually,
  behaviour,
  invariant,
  rising,
  type Spec,
  spec,
  system,
  weak,
} from '../checker/index.ts';

const Epoch = rising('epoch');

const model = system({
  name: 'epochs',
  parameters: { skipsEpochs: true },
  define: ({ skipsEpochs }) =>
    behaviour(
      { leader: Epoch.first, follower: Epoch.first },
      {
        renew: ({ leader }) => ({ leader: leader.next }),
        follow: ({ leader, follower }) =>
          follower < leader && (skipsEpochs || follower.next >= leader) && { follower: leader },
      },
    ),
});

const CATCHES_UP = 'the follower catches up';

export const epochsSpec: Spec = spec(model, {
  about: 'a follower adopts the epoch of its leader, however far it has fallen behind',
  rising: { epoch: 3 },
  properties: [
    invariant('the follower is never ahead', ({ leader, follower }) => follower <= leader),
    alwaysEventually(CATCHES_UP, ({ leader, follower }) => follower >= leader, {
      fairness: weak('renew', 'follow'),
    }),
  ],
  variants: { 'never-skips': { set: { skipsEpochs: false }, violates: CATCHES_UP } },
});
