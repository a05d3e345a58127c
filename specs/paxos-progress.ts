import {
  eventually,
  messagesInFlight,
  reachable,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { paxos } from '../models/paxos.ts';

/**
 * Termination (2.4), with proposers that abandon a ballot only after a refusal. A single, distinguished proposer finally decides, even
 * if an earlier proposer had higher ballots. Two proposers may interrupt each other for ever, with ever higher ballots. So states that
 * differ only by a shift of all ballots are merged.
 */
export const paxosProgressSpec: Spec = spec(paxos, {
  name: 'paxos-progress',
  about: 'Paxos with a distinguished proposer terminates while a majority of acceptors is up',
  section: '2. Consensus: Paxos',
  labels: {
    'every learner learns a value, unless all proposers or all acceptors are down': 'Termination',
  },
  without: ['abandon'],
  properties: [
    eventually(
      'every learner learns a value, unless all proposers or all acceptors are down',
      ({ learner, proposer, acceptor }, { isUp }) =>
        learner.every(({ learned }) => learned !== null) ||
        !proposer.some((_, id) => isUp(id)) ||
        !acceptor.some((_, id) => isUp(id)),
      // All crash that may, so that one proposer is left.
      { fairness: weak('prepare', 'deliver', 'crash') },
    ),
    reachable('every learner has learned a value', ({ learner }) =>
      learner.every(({ learned }) => learned !== null),
    ),
  ],
  crashing: ['proposer', 'acceptor'],
  bounds: { inFlight: messagesInFlight(20) },
  rising: { ballot: 4 },
  scopes: {
    'one of three acceptors is down for good': { proposers: 1, crash: 1 },
    'one of five acceptors is down for good': { proposers: 1, acceptors: 5, crash: 1 },
    'one of two proposers is down for good': { acceptors: 1, crash: 1 },
  },
  spare: { everything: 'one proposer alone is never wrong; paxos shows what each rule is for' },
  accept: {
    'constant-rule: isSameVote':
      'no learner hears of two proposals in these scopes; paxos covers that',
  },
  variants: {
    // The model is unchanged.
    'a-majority-is-down': {
      set: { crash: 2 },
      violates: 'every learner learns a value, unless all proposers or all acceptors are down',
    },
    // The model is unchanged here, too: each proposer starts a higher ballot before the other's is accepted.
    'duelling-proposers': {
      set: { proposers: 2, acceptors: 2, crash: 0 },
      violates: 'every learner learns a value, unless all proposers or all acceptors are down',
    },
  },
});
