import {
  because,
  deadlockFree,
  invariant,
  reachable,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import {
  type Standing,
  type Transaction,
  transactionCommit,
} from '../models/transaction-commit.ts';

const isDecided = (standing: Standing | undefined): boolean =>
  standing === 'committed' || standing === 'aborted';

const allAre =
  (standing: Standing) =>
  ({ participants }: Transaction): boolean =>
    participants.every((one) => one === standing);

/** The complete state space of seven participants: 3^7 states without a commit, 2^7 - 1 with one. */
export const transactionCommitSpec: Spec = spec(transactionCommit, {
  about: 'the atomic commit problem: all participants reach the same decision (Gray and Lamport)',
  section: '3. Atomic commit and sagas',
  labels: {
    'all participants reach the same decision': 'Atomicity',
    'a participant commits only when all are prepared': 'Validity',
    'a decision never changes': 'Stability',
    'every run ends with all participants decided': 'Termination',
  },
  normalRun: 'all commit',
  properties: [
    invariant('all participants reach the same decision', ({ participants }) => {
      const committed = participants.findKey((standing) => standing === 'committed');
      const aborted = participants.findKey((standing) => standing === 'aborted');
      return (
        committed === undefined ||
        aborted === undefined ||
        because(`${committed} has committed and ${aborted} has aborted`)
      );
    }),
    invariant(
      'a participant commits only when all are prepared',
      ({ participants }) =>
        !participants.includes('committed') || !participants.includes('working'),
    ),
    stepInvariant('a decision never changes', (before, after) =>
      before.participants.every(
        (standing, id) => !isDecided(standing) || after.participants.get(id) === standing,
      ),
    ),
    deadlockFree('every run ends with all participants decided', {
      final: ({ participants }) => participants.every(isDecided),
    }),
    reachable('all commit', allAre('committed')),
    reachable('all abort', allAre('aborted')),
    reachable(
      'one has aborted, the others are prepared',
      ({ participants }) =>
        participants.count((one) => one === 'prepared') === participants.size - 1 &&
        participants.includes('aborted'),
    ),
  ],
  scopes: { 'two participants': { participants: 2 }, 'seven participants': {} },
  variants: {
    'commits-while-others-work': {
      set: { canCommit: true },
      violates: 'all participants reach the same decision',
    },
    'aborts-after-a-commit': {
      set: { canAbort: true },
      violates: 'all participants reach the same decision',
    },
    'takes-silence-for-consent': {
      set: { canCommit: (participants) => !participants.includes('aborted') },
      violates: 'a participant commits only when all are prepared',
    },
    'prepares-after-aborting': {
      set: { canPrepare: (standing) => standing === 'working' || standing === 'aborted' },
      violates: 'a decision never changes',
    },
  },
});
