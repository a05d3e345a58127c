/**
 * How `models/paxos.ts` meets its guarantees, and the situations that it must reach. A lemma fails at the faulty step, whereas the
 * harm may need a larger scope. A correct change may break a lemma too: then restate or delete that lemma.
 */
import {
  because,
  each,
  eachPair,
  eachStep,
  invariant,
  neverFalls,
  onePer,
  type Property,
  reachable,
  reachableStep,
  type SubjectOf,
  some,
  stepInvariant,
} from '../checker/index.ts';
import { Ballot, type Proposal } from '../models/ballots.ts';
import type { Acceptor } from '../models/paxos.ts';
import { findWrongChoice, followsThreeBallots, reportText } from './paxos-choice.ts';
import { chosen, type paxosWithHistory } from './paxos-history.ts';

export const lemmas: readonly Property<SubjectOf<typeof paxosWithHistory>>[] = [
  // The state that acceptors must remember (2.2).
  stepInvariant(
    'promised ballots never fall',
    eachStep('acceptor', (before, after) => neverFalls(before.promised, after.promised)),
  ),
  stepInvariant(
    'accepted ballots never fall',
    eachStep('acceptor', (before, after) =>
      neverFalls(before.accepted?.ballot ?? Ballot.none, after.accepted?.ballot ?? Ballot.none),
    ),
  ),

  stepInvariant(
    'a proposer uses no ballot twice',
    eachStep('proposer', (before, after) => neverFalls(before.nextBallot, after.nextBallot)),
  ),
  invariant(
    'no two proposers have the same ballot',
    eachPair(
      'proposer',
      (one, other) =>
        one.ballot === Ballot.none ||
        one.ballot !== other.ballot ||
        because(`both are in ballot ${one.ballot}`),
    ),
  ),
  invariant(
    "a proposer's next ballot is higher than its current one",
    each('proposer', ({ ballot, nextBallot }) => nextBallot > ballot),
  ),
  invariant(
    'a proposal has the value of anything chosen in a lower ballot (P2b)',
    ({ proposer, acceptor }, { history }) => {
      if (history.accepted.size <= acceptor.size / 2) return true;
      for (const { ballot, proposed } of proposer.values()) {
        if (proposed === null) continue;
        const earlier = [...history.accepted].filter(({ proposal }) => proposal.ballot < ballot);
        const other = chosen(earlier, acceptor.size).find((value) => value !== proposed);
        if (other !== undefined)
          return because(`ballot ${ballot} proposes ${proposed}, but a lower one chose ${other}`);
      }
      return true;
    },
  ),
  // This tries thousands of promises, so it does so only in the initial state of 'five proposers'.
  invariant(
    'a proposer would take the value of the highest ballot that a majority reports (P2c)',
    ({ proposer }) => {
      if (proposer.size < 4 || proposer.some(({ phase }) => phase !== 'idle')) return true;
      const fourth = proposer.findEntry(followsThreeBallots);
      const wrong = fourth && findWrongChoice(...fourth);
      return (
        wrong === undefined ||
        because(
          `it would propose ${wrong.proposed} after these reports, in this order: ${wrong.reports.map(reportText).join(', ')}`,
        )
      );
    },
  ),
  invariant('a ballot has one value', (_, { history }) =>
    onePer(
      history.accepted.map(({ proposal }) => proposal),
      ({ ballot }) => ballot,
    ),
  ),
  invariant(
    'a proposer is refused only if an acceptor has promised a higher ballot',
    ({ proposer, acceptor }) =>
      proposer.every(
        ({ phase, ballot }) =>
          phase !== 'refused' || acceptor.some(({ promised }) => promised > ballot),
      ),
  ),
  invariant(
    'when all messages have arrived, every learner knows a chosen value',
    ({ learner, acceptor }, { history, inFlight, faults }) =>
      !inFlight.isEmpty() ||
      faults.loss + faults.crash > 0 ||
      learner.every(({ learned }) => learned !== null) ||
      chosen(history.accepted, acceptor.size).isEmpty(),
  ),

  reachableStep(
    'a proposer that was refused tries again',
    eachStep(
      'proposer',
      (before, after) => before.phase === 'refused' && after.phase === 'preparing',
    ),
  ),
  reachable(
    'a proposer gives up its own value for one that may be chosen',
    some('proposer', ({ proposed, wish }) => proposed !== null && proposed !== wish),
  ),
  reachable(
    'a value is chosen after a restart',
    ({ acceptor }, { history, faults }) =>
      faults.restart > 0 && !chosen(history.accepted, acceptor.size).isEmpty(),
  ),
];

/** The planted bugs that name a lemma. */
export const lemmaVariants = {
  'accepting-is-no-promise': {
    set: { promisedBy: (_: Proposal, { promised }: Acceptor) => promised },
    violates: 'accepted ballots never fall',
  },
};
