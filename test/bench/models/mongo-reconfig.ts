import { atMostOverall, invariant, reachable, type Spec, spec } from '../../../checker/index.ts';
import { mongoReconfig } from '../../../models/mongo-reconfig.ts';
import * as safety from '../../../specs/mongo-reconfig-safety.ts';

/** The catalogue's model in a single search, with only the settings that earlier releases accept. */
export const mongoReconfigSpec: Spec = spec(mongoReconfig, {
  about: "MongoDB's logless reconfiguration, with the invariants of its TLA+ specification",
  properties: [
    invariant('Election Safety', safety.hasOnePrimaryPerTerm),
    invariant('Leader Completeness', safety.primariesHaveCommittedEntries),
    invariant('State Machine Safety', safety.hasOneEntryPerIndex),
    reachable('a primary reconfigures', (state) => safety.highestVersion(state) > 1),
  ],
  bounds: {
    maxTerm: atMostOverall(2, safety.highestTerm),
    maxVersion: atMostOverall(3, safety.highestVersion),
    maxLog: atMostOverall(2, safety.longestLog),
  },
});
