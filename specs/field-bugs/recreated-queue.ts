import {
  atMost,
  because,
  each,
  eachPair,
  invariant,
  messagesInFlight,
  reachable,
  type Spec,
  spec,
} from '../../checker/index.ts';
import { recreatedQueue } from '../../models/field-bugs/recreated-queue.ts';

export const recreatedQueueSpec: Spec = spec(recreatedQueue, {
  about: 'a deleted queue must not come back when its name is declared again',
  section: '11. Real-world bugs',
  normalRun: 'the new queue has a leader',
  properties: [
    invariant(
      'the leader of a queue is elected by replicas of that queue',
      each('replica', ({ leads, queue, votes }) => {
        const other = votes.find((voter) => voter !== queue);
        return (
          !leads ||
          other === undefined ||
          because(`it leads queue ${queue}, by a vote of queue ${other}`)
        );
      }),
    ),
    invariant(
      'at most one replica leads a queue in a term',
      eachPair(
        'replica',
        (one, other) =>
          !one.leads || !other.leads || one.queue !== other.queue || one.term !== other.term,
      ),
    ),
    invariant(
      'the new queue has no old messages',
      each('replica', ({ queue, messages }) => queue === 1 || messages === 0),
    ),

    reachable('the new queue has a leader', ({ replica }) =>
      replica.some(({ leads, queue }) => leads && queue === 2),
    ),
  ],
  bounds: {
    maxTerm: atMost(2, 'replica', ({ term }) => term),
    inFlight: messagesInFlight(4),
  },
  spare: { mayVote: 'a candidate does not count the vote of another queue' },
  variants: {
    'knows-only-the-name': {
      set: { mayVote: true, mayCount: true },
      violates: 'the leader of a queue is elected by replicas of that queue',
    },
    // Half of the fix: voters compare the queue, candidates do not.
    'counts-votes-for-the-old-queue': {
      set: { mayCount: true },
      violates: 'the leader of a queue is elected by replicas of that queue',
    },
  },
});
