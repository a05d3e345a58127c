import {
  alwaysEventually,
  deadlockFree,
  eventually,
  eventuallyAlways,
  invariant,
  type Property,
  reachable,
  refines,
  type Spec,
  type SubjectOf,
  spec,
  stepInvariant,
  strong,
  weak,
} from '../checker/index.ts';
import { post, tally } from '../models/post.ts';

const witness: Property<SubjectOf<typeof post>> = reachable(
  'answered',
  ({ answered }) => answered.size === 2,
);

export const postSpec: Spec = spec(post, {
  about: 'letters and their answers',
  section: '2',
  properties: [
    witness,
    invariant('one letter of each', ({ box }) => box.size <= 2),
    stepInvariant('answers stay', (before, after) => after.answered.isSuperset(before.answered)),
    refines('it counts', tally, {
      parameters: ({ people }) => ({ most: people }),
      map: ({ answered }) => ({ number: answered.size }),
    }),
    eventually('somebody has an answer', ({ answered }) => !answered.isEmpty(), {
      fairness: weak('greet', 'take'),
    }),
    eventuallyAlways('the box stays empty', ({ box }) => box.isEmpty(), {
      fairness: [weak('greet'), strong('take')],
    }),
    alwaysEventually('the box is empty again', ({ box }) => box.isEmpty(), {
      fairness: strong('take', 'greet'),
    }),
    deadlockFree('it ends with an empty box', { final: ({ box }) => box.isEmpty() }),
  ],
  variants: {
    'answers-answers': { set: { isAnswered: true }, violates: 'the box stays empty' },
  },
});
