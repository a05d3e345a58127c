import type { Seq } from 'immutable';
import { atMost, remember, type Spec, spec } from '../checker/index.ts';
import { highest, type Proposal } from '../models/ballots.ts';
import { paxos } from '../models/paxos.ts';
import { paxosSpec } from './paxos.ts';
import { proposals } from './paxos-history.ts';

/** The first two need more learners or proposers. The others read the messages in flight or count faults, which `network: 'any'` does not represent. */
const OMITTED = [
  'learners learn the same value',
  'a proposer would take the value of the highest ballot that a majority reports (P2c)',
  'when all messages have arrived, every learner knows a chosen value',
  'a value is chosen after the proposal of another was refused',
  'a value is chosen after a restart',
];

/** The reports that occur most often. */
function mostFrequent(reports: Seq.Indexed<Proposal>): Seq.Indexed<Proposal> {
  const counts = reports.countBy((report) => report);
  return reports.filter((report) => counts.get(report) === counts.max());
}

/**
 * The properties of `paxos`, at a size that is too slow for its default scopes. This is a spec rather than a deep scope, because a variant
 * must fail in a default scope.
 */
export const paxosThreeBallotsSpec: Spec = spec(remember(paxos, proposals), {
  name: 'paxos-three-ballots',
  about: 'five acceptors choose a single value in three ballots, under any network',
  section: '2. Consensus: Paxos',
  labels: paxosSpec.labels,
  properties: paxosSpec.properties.filter(({ name }) => !OMITTED.includes(name)),
  bounds: { maxBallot: atMost(3, 'proposer', ({ ballot }) => ballot) },
  scopes: {
    'any network': { network: 'any', crash: 'unlimited', restart: 'unlimited', acceptors: 5 },
  },
  spare: { everything: 'paxos shows what each rule is for' },
  variants: {
    // Two reports of an old proposal outvote one of the chosen proposal, which takes a quorum of three and a third ballot.
    'prefers-the-most-frequent-proposal': {
      set: { valueFor: (accepted, wish) => highest(mostFrequent(accepted))?.value ?? wish },
      violates: 'at most one value is chosen',
    },
  },
});
