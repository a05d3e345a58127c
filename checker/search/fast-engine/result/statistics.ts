/** Reads the statistics of a search. Nothing here calls the model. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { hasDelays } from '../../../language/spec/delays.ts';
import type { Exploration } from '../../engine/engine.ts';
import { skips } from '../../engine/purposes.ts';
import type { SearchOptions, SearchSoFar, SymmetryEffect } from '../../engine/result.ts';
import { isPartial } from '../../engine/strategies.ts';
import { actionNames } from '../../semantics/action-names.ts';
import { blockingIn } from '../blocked-steps.ts';
import type { Search } from '../core/search.ts';
import type { SearchMeter } from '../core/search-meter.ts';
import { FINGERPRINT_BITS } from '../core/visited-set.ts';
import { shouldNormalise, symmetryObstacle } from '../reduction/applicability.ts';
import { unfinishedStatistics } from '../unfinished-search.ts';

export type SearchCounts = ReturnType<typeof readCounts>;

/** The counts of the traversal. Read them before the liveness check, which expands states again. */
export function readCounts(meter: SearchMeter, configuration: Configuration, complete: boolean) {
  const { search, states, transitions, depth, bytesPerState } = meter;
  const { labels, protocol } = search.compiled;
  const taken = meter.stepCounts();
  const blocked = complete && blockingIn(search, configuration);
  return {
    states,
    transitions,
    depth,
    bytesPerState,
    prunedCounts: search.expander.counter.pruned,
    actions: labels.coverage(actionNames(configuration), (label) => taken[label] ?? 0),
    ...modelCallStatistics(search),
    ...(blocked && { blocked }),
    ...(complete && { idleProcesses: protocol?.local.idleProcesses(taken) }),
  };
}

/** The other statistics, which the proof of the reduction and the liveness check can still change. */
export function readStatistics(
  meter: SearchMeter,
  configuration: Configuration,
  options: SearchOptions,
  { complete, isProven }: { readonly complete: boolean; readonly isProven: boolean },
) {
  const { compiled, found, stopped } = meter.search;
  const needsProfile =
    stopped !== undefined &&
    !isPartial(options.round) &&
    !skips(options, 'diagnostics') &&
    found.samples.states.length > 0;
  return {
    stopped,
    symmetry: symmetryEffect(meter, isProven),
    whyUnreduced: symmetryObstacle(configuration, options),
    ...(shouldNormalise(configuration, options) && { rising: true }),
    hashBits: FINGERPRINT_BITS,
    hasKeyContaining: compiled.hasKeyContaining,
    hasOverflowed: compiled.protocol?.connections?.hasOverflowed,
    ...(complete && compiled.protocol?.values.areFaultsRead === false && { ignoresFaults: true }),
    ...(hasDelays(configuration.environment) && {
      hasExceededCapacity: compiled.protocol?.values.inboxes.hasExceededCapacity,
    }),
    sent: compiled.sent,
    ...(complete && { unsentFields: compiled.unsentFields() }),
    ...(needsProfile && unfinishedStatistics(meter)),
  } satisfies Partial<Exploration>;
}

/** The statistics of a search that has paused. */
export function soFar(meter: SearchMeter, configuration: Configuration): SearchSoFar {
  const { prunedCounts, ...counts } = readCounts(meter, configuration, false);
  return {
    statistics: { ...counts, symmetry: symmetryEffect(meter, false) },
    prunedCounts: Array.from(prunedCounts),
    decided: meter.search.discoveries.all.map(({ property }) => property),
  };
}

/**
 * Counts the calls of model functions, and names the function that ran in many states of a large search despite memoisation.
 */
function modelCallStatistics({ compiled: { calls }, states }: Search) {
  const { runs, sampled: sampledCalls } = calls;
  const hot = states > 10_000 ? calls.hottestIn(states) : undefined;
  return {
    modelRuns: runs,
    sampledCalls,
    ...(hot && { hotFunction: hot.location, hotReason: hot.reason }),
  };
}

/** The size of the symmetry group, and the number of states without reduction, which is the sum of all orbit sizes. */
function symmetryEffect(meter: SearchMeter, isProven: boolean): false | SymmetryEffect {
  const { symmetry } = meter.search.compiled;
  if (symmetry === undefined) return false;
  const group = symmetry.permutations.domain.groupSize;
  const unreduced = meter.countUnreduced();
  if (isProven || symmetry.untested === 0) return { group, unreduced, isProven: true };
  const sampled = [...symmetry.sampled];
  return { group, unreduced, isProven: false, ...(sampled.length > 0 && { sampled }) };
}
