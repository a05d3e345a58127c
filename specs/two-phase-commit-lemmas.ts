/**
 * How `models/two-phase-commit.ts` meets its guarantees, and the situations that it must reach. A lemma fails at the faulty step, whereas the
 * harm may need a larger scope. A correct change may break a lemma too: then restate or delete that lemma.
 */
import {
  eachStep,
  invariant,
  type Property,
  reachable,
  reachableStep,
  type SubjectOf,
  stepInvariant,
} from '../checker/index.ts';
import type { Standing, twoPhaseCommit } from '../models/two-phase-commit.ts';
import { noIsBinding } from './two-phase-commit-votes.ts';

export const lemmas: readonly Property<SubjectOf<typeof twoPhaseCommit>>[] = [
  noIsBinding,
  stepInvariant(
    'the coordinator never changes its decision',
    eachStep(
      'coordinator',
      (before, after) => before.decision === null || after.decision === before.decision,
    ),
  ),
  invariant(
    'the transaction is complete only when all have decided',
    ({ coordinator, participant }) =>
      coordinator.every(
        ({ awaited }) =>
          !awaited.isEmpty() ||
          participant.every(({ standing }) => standing === 'committed' || standing === 'aborted'),
      ),
  ),
  invariant(
    'when all messages have arrived, all have acknowledged the decision, unless something fails',
    ({ coordinator }, { inFlight, faults }) =>
      !inFlight.isEmpty() ||
      faults.loss + faults.crash > 0 ||
      coordinator.every(({ decision, awaited }) => decision === null || awaited.isEmpty()),
  ),

  reachableStep(
    'a participant aborts though it had voted yes',
    eachStep(
      'participant',
      (before, after) => before.standing === 'prepared' && after.standing === 'aborted',
    ),
  ),
  reachable(
    'all are blocked: in doubt, while their coordinator is down',
    ({ coordinator, participant }, { isUp, inFlight }) =>
      inFlight.isEmpty() &&
      coordinator.every((_, id) => !isUp(id)) &&
      participant.every(({ standing }) => standing === 'prepared'),
  ),
  reachable(
    'all have committed after a restart',
    ({ participant }, { faults }) =>
      faults.restart > 0 && participant.every(({ standing }) => standing === 'committed'),
  ),
];

/** The planted bugs that name a lemma. */
export const lemmaVariants = {
  // A participant that keeps working may answer a duplicate of the request with a yes, and commit.
  'no-is-not-binding': {
    set: { afterVote: (vote: string): Standing => (vote === 'voteYes' ? 'prepared' : 'working') },
    violates: 'after a no vote, the transaction can only abort',
  },
};
