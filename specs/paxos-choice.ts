/**
 * Runs the proposer's handler on the promises of five and of seven acceptors. A wrong choice among three reports may need five acceptors
 * and four ballots to do harm, which is more than any scope can search.
 */
import { Map } from 'immutable';
import type { Message, Outcome, ProcessId } from '../checker/index.ts';
import { Ballot, Proposal, type Value } from '../models/ballots.ts';
import { type Proposer, paxos, proposer } from '../models/paxos.ts';

/** The proposal that a promise reports, if any. */
type Report = Proposal | null;

/** The value that a proposer takes after some reports. */
interface Choice {
  readonly reports: readonly Report[];
  readonly proposed: Value;
}

const EARLIER_BALLOTS = [1, 2, 3].map((number) => Ballot.at(number));

/** The majority of seven. Each further report would multiply the work by six. */
const MAX_REPORTS = 4;

const defaults = Map(paxos.parameters).map((one) => (typeof one === 'object' ? one.default : one));

const CLUSTERS = [5, 7].map((acceptors) =>
  paxos
    .instantiate({ ...defaults.toObject(), proposers: 5, acceptors })
    .processes.map(({ id }) => id),
);

const statesOf = (outcome: Outcome<Proposer, Message>): readonly Proposer[] =>
  [outcome || []].flat().map(({ next }) => next);

/** The reports that can follow some others. Two values suffice to tell a right choice from a wrong one, and a ballot has only one. */
const nextReports = (reports: readonly Report[]): readonly Report[] => [
  null,
  ...EARLIER_BALLOTS.flatMap(
    (ballot) =>
      reports.find((report) => report?.ballot === ballot) ??
      ['X', 'Y'].map((value) => Proposal({ ballot, value })),
  ),
];

/** The choices that a proposer in a cluster can make in its next ballot, one for each sequence of promises. */
function choicesIn(cluster: readonly ProcessId[], self: ProcessId, idle: Proposer) {
  const all = (role: string) => cluster.filter((id) => id.role === role);
  const context = { self, peers: all('proposer').filter((id) => id !== self), all };
  const senders = all('acceptor').slice(0, MAX_REPORTS);

  function choicesAfter(state: Proposer, reports: readonly Report[]): readonly Choice[] {
    const { ballot, proposed } = state;
    if (proposed !== null) return [{ reports, proposed }];
    return senders
      .slice(reports.length, reports.length + 1)
      .flatMap((from) =>
        nextReports(reports).flatMap((accepted) =>
          statesOf(
            proposer.on?.promise?.(state, { kind: 'promise', from, ballot, accepted }, context),
          ).flatMap((next) => choicesAfter(next, [...reports, accepted])),
        ),
      );
  }

  return statesOf(proposer.actions?.['prepare']?.(idle, context)).flatMap((preparing) =>
    choicesAfter(preparing, []),
  );
}

/** Whether a choice breaks P2c. This does not use the model's `highest`, which may be at fault. */
function isWrong({ reports, proposed }: Choice): boolean {
  const accepted = reports.filter((report) => report !== null);
  return accepted.some(
    ({ ballot, value }) => value !== proposed && accepted.every((other) => other.ballot <= ballot),
  );
}

/** Whether the next ballot of a proposer is high enough for promises to report three others. */
export const followsThreeBallots = ({ nextBallot }: Proposer): boolean =>
  EARLIER_BALLOTS.every((ballot) => ballot < nextBallot);

/** A wrong choice that an idle proposer could make in its next ballot, if there is one. */
export const findWrongChoice = (self: ProcessId, idle: Proposer): Choice | undefined =>
  CLUSTERS.flatMap((cluster) => choicesIn(cluster, self, idle)).find(isWrong);

export const reportText = (report: Report): string =>
  report === null ? 'nothing' : `${report.value} of ballot ${report.ballot}`;
