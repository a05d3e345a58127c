import { Map } from 'immutable';
import {
  atMost,
  messagesInFlight,
  type ProcessId,
  reachable,
  refines,
  remember,
  type Spec,
  spec,
} from '../checker/index.ts';
import type { Value } from '../models/ballots.ts';
import { consensus } from '../models/consensus.ts';
import { paxos } from '../models/paxos.ts';
import { chosen, proposals } from './paxos-history.ts';

/**
 * A value is proposed when its proposer first sends a prepare request, chosen when an acceptor completes a majority in one ballot, and
 * learned when a learner knows of a majority; all other steps are stuttering. Only the history has the chosen value, since acceptors
 * forget a proposal when they accept one in a higher ballot.
 */
export const paxosRefinesConsensusSpec: Spec = spec(remember(paxos, proposals), {
  name: 'paxos-refines-consensus',
  about: 'Paxos refines the abstract specification of consensus',
  section: '2. Consensus: Paxos',
  labels: { 'it does only what consensus does': 'Refinement' },
  properties: [
    refines('it does only what consensus does', consensus, {
      parameters: ({ proposers, learners }) => ({ values: proposers, learners }),
      map: ({ acceptor, learner }, { history }) => ({
        proposed: history.proposed.map(({ value }) => value),
        chosen: chosen(history.accepted, acceptor.size),
        learned: Map(
          learner.entrySeq().map(([id, { learned }]): [ProcessId, Value | null] => [id, learned]),
        ),
      }),
    }),
    reachable('a value is chosen, and every learner learns it', ({ learner }) =>
      learner.every(({ learned }) => learned !== null),
    ),
  ],
  crashing: ['proposer', 'acceptor'],
  bounds: {
    maxBallot: atMost(2, 'proposer', ({ ballot }) => ballot),
    inFlight: messagesInFlight(5),
  },
  scopes: {
    'ballots that overlap': {},
    'an even number of acceptors': { acceptors: 2, learners: 2, maxBallot: 3 },
    'messages that are lost or come twice': { inFlight: 3, loss: 1, duplication: 1 },
    'a process that restarts': { crash: 1, restart: 1 },
  },
  spare: {
    'ballotAfter in proposer abandon':
      'two values in one ballot take a lost message and three ballots: see paxos',
  },
  variants: {
    'ignores-the-accepted-value': {
      set: { valueFor: (_, wish) => wish },
      violates: 'it does only what consensus does',
    },
    // One of two acceptors is no majority: a learner learns a value that is not chosen.
    'quorums-do-not-intersect': {
      set: { isQuorum: (count, acceptors) => count * 2 >= acceptors },
      violates: 'it does only what consensus does',
    },
  },
});
