/**
 * Transaction commit, the problem itself: several participants end a transaction together, all of
 * them committed or all of them aborted. Follows Gray and Lamport, "Consensus on Transaction Commit"
 * (2006), section 2.
 *
 * Left out: the communication. There are no messages and no failures: each action below reads the
 * state of all participants at once. A protocol, such as two-phase commit, is correct if it refines
 * this system.
 */
import { Map } from 'immutable';
import {
  behaviour,
  forEach,
  integer,
  type ProcessId,
  processes,
  rulebook,
  system,
} from '../checker/index.ts';

export type Standing = 'working' | 'prepared' | 'committed' | 'aborted';

export interface Transaction {
  readonly participants: Map<ProcessId, Standing>;
}

type Participants = Transaction['participants'];

const rules = rulebook({
  /** A participant may prepare only while it is still working. */
  canPrepare: (standing: Standing | undefined): boolean => standing === 'working',

  /** A participant may commit only when all participants are prepared or committed. */
  canCommit: (participants: Participants) =>
    participants.every((standing) => standing === 'prepared' || standing === 'committed'),

  /** A participant may abort only as long as no participant has committed. */
  canAbort: (participants: Participants) => !participants.includes('committed'),
});

const participantsOf = (ids: readonly ProcessId[]) =>
  behaviour<Transaction>(
    { participants: Map(ids.map((id): [ProcessId, Standing] => [id, 'working'])) },
    {
      prepare: forEach(
        ids,
        ({ participants }, self) =>
          rules.canPrepare(participants.get(self)) && {
            participants: participants.set(self, 'prepared'),
          },
      ),
      commit: forEach(
        ids,
        ({ participants }, self) =>
          participants.get(self) === 'prepared' &&
          rules.canCommit(participants) && { participants: participants.set(self, 'committed') },
      ),
      abort: forEach(ids, ({ participants }, self) => {
        const standing = participants.get(self);
        return (
          (standing === 'working' || standing === 'prepared') &&
          rules.canAbort(participants) && { participants: participants.set(self, 'aborted') }
        );
      }),
    },
  );

const parameters = { participants: integer(7, { from: 1, to: 12 }) };

export const transactionCommit = system({
  name: 'transaction-commit',
  parameters,
  rules,
  define: ({ participants }) => participantsOf(processes('participant', participants)),
});

/**
 * The same problem, but the last participant to vote may prepare and commit in one step. Real protocols do so with a last agent, and with
 * the one-phase commit of XA.
 */
export const transactionCommitWithLastAgent = system({
  name: 'transaction-commit',
  parameters,
  rules,
  define({ participants: count }) {
    const ids = processes('participant', count);
    const { initial, actions } = participantsOf(ids);
    return behaviour<Transaction>(initial, {
      ...actions,
      commitInOnePhase: forEach(
        ids,
        ({ participants }, self) =>
          rules.canPrepare(participants.get(self)) &&
          rules.canCommit(participants.set(self, 'prepared')) && {
            participants: participants.set(self, 'committed'),
          },
      ),
    });
  },
});
