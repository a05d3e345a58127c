import { because, invariant, type Property, type SubjectOf } from '../checker/index.ts';
import type { twoPhaseCommit } from '../models/two-phase-commit.ts';

/**
 * A no vote is binding: until the coordinator has aborted, the voter's own abort rules out a commit. No process stores the
 * vote, so this property checks it while it is in flight.
 */
export const noIsBinding: Property<SubjectOf<typeof twoPhaseCommit>> = invariant(
  'after a no vote, the transaction can only abort',
  ({ coordinator, participant }, world) => {
    if (coordinator.every(({ decision }) => decision === 'abort')) return true;
    const vote = world.inFlight.find(
      ({ message, from }) =>
        message.kind === 'voteNo' && participant.get(from)?.standing !== 'aborted',
    );
    return vote === undefined || because(`${vote.from} has voted no, and may still commit`);
  },
);
