import { Set } from 'immutable';
import {
  each,
  eachPair,
  eventuallyAlways,
  invariant,
  reachable,
  remember,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import type { Server, Term } from '../models/raft.ts';
import { raftWithClocks } from '../models/raft-with-clocks.ts';
import { afterAcknowledgement, wouldVoteFor } from './raft-catch-up.ts';

const fairness = weak('tick', 'timer clock', 'deliver', 'clientRequest', 'restart');

/** A leader of some term has crashed. */
interface Failed {
  readonly term: Term;
}

const observed = remember(raftWithClocks, {
  facts: { failed: Set<Failed>() },
  by: {
    server: ({ role, term }, _after, _self, kind) => ({
      failed: kind === 'crash' && role === 'leader' && { term },
    }),
  },
});

/** Whether a server has committed a command of its term. */
const hasCommitted = ({ term, log, commitIndex }: Server): boolean =>
  log.take(commitIndex).last()?.term === term;

/** Whether a leader has committed every entry of its term that a majority has acknowledged. */
function owesNoCommit({ term, log, commitIndex, matchIndex }: Server): boolean {
  const hasMajority = (index: number) =>
    2 * (1 + matchIndex.count((match) => match >= index)) > 1 + matchIndex.size;
  return log.findLastIndex((entry, at) => entry.term === term && hasMajority(at + 1)) < commitIndex;
}

/**
 * The phases of timers matter only until the first heartbeat restarts them. Here all servers boot together, whereas
 * `raft-random-timeouts` lets their first timeouts expire in any order, or tie.
 */
export const raftProgressSpec: Spec = spec(observed, {
  name: 'raft-progress',
  about: 'if all timeouts differ, a failed leader is replaced and commands are committed',
  section: '1. Consensus: Raft',
  normalRun: 'a leader has crashed, and the next has committed a command',
  properties: [
    eventuallyAlways(
      'in the end a leader stays in office',
      ({ server }) => server.some(({ role }) => role === 'leader'),
      { fairness },
    ),
    eventuallyAlways(
      'in the end all that are up have committed a command of its term',
      ({ server }, { isUp }) => server.every((one, self) => hasCommitted(one) || !isUp(self)),
      { fairness },
    ),
    invariant(
      'no server starts an election while it hears a leader (5.2)',
      ({ server }, { faults }) =>
        faults.loss + faults.restart > 0 ||
        server.every(
          ({ role, term }) => role !== 'leader' || server.every((other) => other.term <= term),
        ),
    ),
    // So elections end.
    invariant('a server that is down misses at most two terms', ({ server }, { isUp }) =>
      server.every(
        ({ term }, self) => isUp(self) || server.every((other) => other.term <= term.next.next),
      ),
    ),
    // These two ask what the handlers would do, because the executions that get there need several faults.
    invariant(
      'a server would vote for a longer log that begins with its own',
      eachPair(
        'server',
        (voter, candidate, { first, second }) =>
          voter.log.size >= candidate.log.size ||
          !voter.log.equals(candidate.log.take(voter.log.size)) ||
          wouldVoteFor([first, voter], [second, candidate]),
      ),
    ),
    invariant(
      'a leader would commit what a majority has, even if one follower got ahead of the others',
      each('server', (leader, { self }) =>
        leader.matchIndex.every((_, peer) =>
          owesNoCommit(afterAcknowledgement([self, leader], peer)),
        ),
      ),
    ),

    reachable(
      'a leader has crashed, and the next has committed a command',
      ({ server }, { history }) =>
        server.some(
          (one) =>
            one.role === 'leader' &&
            hasCommitted(one) &&
            history.failed.some(({ term }) => term < one.term),
        ),
    ),
  ],
  labels: { 'in the end a leader stays in office': 'Eventual leadership' },
  synchronous: true,
  rising: { term: 4 },
  scopes: {
    'a server crashes': { crash: 1 },
    'a server alone restarts': { servers: 1, crash: 1, restart: 1 },
    'a server crashes, and is back later': { crash: 1, restart: 1 },
    'a server crashes, and another has an old log': { crash: 1, loss: 1 },
    'four servers, and two entries of one term': { servers: 4, requests: 2 },
  },
  spare: { everything: 'split-votes shows what timeouts are for, and raft what its rules are for' },
  accept: {
    'unreached-branch: index === tried && index > leader.matchIndex.get(peer, 0) in walkBack':
      'no refusal is stale in a synchronous network; raft covers stale ones',
    "unreached-branch: server.role === 'leader' in timeout":
      'a leader runs no election timer here; raft lets any server time out',
    'unreached-branch: rules.isOutdated(term, server.term) in voteReply':
      'in a synchronous network, a vote arrives before the next election; raft covers late ones',
  },
  variants: {
    // The servers are unchanged except for equal timeouts: each votes for itself, in one term after the other.
    'split-votes': {
      set: { patience: 2 },
      violates: 'in the end a leader stays in office',
    },
  },
});
