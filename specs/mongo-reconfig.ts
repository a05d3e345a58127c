import { atMostOverall, invariant, reachable, type Spec, spec } from '../checker/index.ts';
import { mongoReconfig, type ReplicaSet } from '../models/mongo-reconfig.ts';
import {
  hasOneEntryPerIndex,
  hasOnePrimaryPerTerm,
  highestTerm,
  highestVersion,
  longestLog,
  primariesHaveCommittedEntries,
} from './mongo-reconfig-safety.ts';

/** Whether two servers have configurations of the same version with different members. */
const haveDiverged = ({ config }: ReplicaSet) =>
  config.some((one) =>
    config.some((other) => one.version === other.version && !one.members.equals(other.members)),
  );

/** Whether a primary is missing from the initial configuration, which some server still has. */
const newMemberLeads = ({ isPrimary, config }: ReplicaSet) =>
  isPrimary.some(
    (leads, id) =>
      leads && config.some(({ members, version }) => version === 1 && !members.has(id)),
  );

export const mongoReconfigSpec: Spec = spec(mongoReconfig, {
  about: 'MongoDB: membership changes that bypass the log (Schultz et al.)',
  section: '1. Consensus: Raft',
  normalRun: 'a server that was added becomes primary',
  properties: [
    invariant('at most one server is primary in a term', hasOnePrimaryPerTerm),
    invariant('later primaries have every committed entry', primariesHaveCommittedEntries),
    invariant('at most one entry is committed at an index', hasOneEntryPerIndex),

    reachable('a server that was added becomes primary', newMemberLeads),
    reachable('two primaries install different configurations of the same version', haveDiverged),
    reachable(
      'entries are committed in two terms',
      ({ committed }) => committed.map(({ term }) => term).size > 1,
    ),
  ],
  labels: {
    'at most one server is primary in a term': 'Election Safety',
    'later primaries have every committed entry': 'Leader Completeness',
    'at most one entry is committed at an index': 'State Machine Safety',
  },
  bounds: {
    maxTerm: atMostOverall(2, highestTerm),
    maxVersion: atMostOverall(3, highestVersion),
    maxLog: atMostOverall(2, longestLog),
  },
  // Each scope lowers one bound. With neither lowered, there are 257,950 states.
  scopes: {
    'two reconfigurations': { maxLog: 1 },
    'two log entries': { maxVersion: 1 },
  },
  spare: {
    configAfterElection:
      'matters only with four servers, where two primaries can each remove half of the members',
  },
  variants: {
    // A new member has not heard of the primary's term, and is elected in the same one.
    'no-term-check': {
      set: { termHasSpread: true },
      violates: 'at most one server is primary in a term',
    },
    // An entry is committed by the old members alone, and a majority of the new ones elects a primary without it.
    'no-oplog-check': {
      set: { oplogHasSpread: true },
      violates: 'later primaries have every committed entry',
    },
  },
});
