/** A search may test only a sample of the permutations and shifts by which it merges states. After a small one, a second search tests the rest. */

import { sumOf } from '../../language/collections.ts';
import { LONG_SEARCH } from '../engine/long-search.ts';
import { skips } from '../engine/purposes.ts';
import type { SearchOptions, SearchProgress } from '../engine/result.ts';
import { runWithin } from '../engine/run-within.ts';
import { searchFor } from '../engine/search-for.ts';
import { compile } from './compile.ts';
import type { CompiledModel } from './compiled-model.ts';
import { breadthFirst } from './core/breadth-first.ts';
import { effortOf } from './core/effort.ts';
import { Expander } from './core/expander.ts';
import { Search } from './core/search.ts';
import { meterOf, type SearchMeter } from './core/search-meter.ts';
import type { EngineConfiguration } from './engine-configuration.ts';
import { SAMPLES_ONLY } from './memo/check-budget.ts';
import { isSymmetryTentative } from './reduction/applicability.ts';
import { INITIAL_WALK_BUDGET } from './reduction/symmetry/orbit-walk.ts';
import { searchRulesOf } from './search-rules.ts';

/** The limit on the number of pairs of a state and a transformation that `completeProof` tests. */
const MAX_TESTS = 1 << 18;
/** A test of a symmetry looks up every action, and a `forEach` over a split collection is hundreds of them. This limits the look-ups. */
const MAX_LOOKUPS = 1 << 27;

/** The size of a parallel search that one thread repeats in about half a second. */
const MAX_REPEATED_TRANSITIONS = 1 << 15;

/**
 * Repeats the search, and tests every function with each permutation and shift that the first search left out.
 * @returns false if that would take too many tests
 * @throws ModelError if a function is not equivariant
 */
export async function completeProof(
  configuration: EngineConfiguration,
  options: SearchOptions,
  meter: SearchMeter,
  seconds: () => number,
): Promise<boolean> {
  const { compiled } = meter.search;
  const untestedCount = sumOf(compiled.transformations, (group) => group.untested);
  if (untestedCount === 0) return true;
  if (skips(options, 'proof')) return false;
  // With liveness or refinement, the shifts are tested in every state of an orbit.
  const states = compiled.propertyChecker.images ? meter.countUnreduced() : meter.states;
  const tests = states * untestedCount;
  const isSmall = tests <= MAX_TESTS && tests * (compiled.lookupsPerTest ?? 1) <= MAX_LOOKUPS;
  const needsWalk = compiled.symmetry !== undefined && compiled.symmetry.untested > 0;
  // The threads of a parallel search do not walk. A second search does, and it is the same in all of them.
  const isWalkDeferred =
    needsWalk &&
    configuration.provesSymmetry &&
    !skips(options, 'orbit walk') &&
    options.threads !== undefined &&
    meter.transitions <= MAX_REPEATED_TRANSITIONS;
  if (!isSmall && !isWalkDeferred) return false;
  const budget = isSmall ? Infinity : INITIAL_WALK_BUDGET;
  const proving = { ...configuration, walkBudget: needsWalk ? budget : undefined };
  const second = await searchFor('proof of reduction', options, proving, options, (scope, own) =>
    runProof(
      new Search(new Expander(compileForProof(scope, own, isSmall)), searchRulesOf(scope, own)),
      own,
      seconds,
    ),
  );
  return second.stopped === undefined && (!needsWalk || second.compiled.symmetry?.untested === 0);
}

function compileForProof(
  configuration: EngineConfiguration,
  options: SearchOptions,
  testsAllShifts: boolean,
): CompiledModel {
  const quota = skips(options, 'purity') ? SAMPLES_ONLY : undefined;
  const compiled = compile({ ...configuration, provesSymmetry: true, quota }, options);
  if (testsAllShifts) for (const group of compiled.transformations) group.testAll?.();
  return compiled;
}

async function runProof(
  search: Search,
  options: SearchOptions,
  seconds: () => number,
): Promise<Search> {
  const name = 'proving the reduction in a second search';
  const onProgress = (progress: SearchProgress) =>
    options.onProgress?.({
      ...progress,
      activity: { name, count: progress.states, unit: 'state' },
    });
  await runWithin({ ...options, onProgress }, meterOf(search), breadthFirst(search), seconds);
  return search;
}

/** Makes the progress reports of a long search say if most of its work is the proof of its symmetry. */
export function withProofShare(
  meter: SearchMeter,
  configuration: EngineConfiguration,
  options: SearchOptions,
): SearchOptions {
  const { calls, symmetry, transformations, protocol } = meter.search.compiled;
  const { onProgress } = options;
  // `--symmetry on` tests protocols and liveness in every state too. With rising numbers, the calls on images have two causes.
  const canSample = symmetry && !protocol && !isSymmetryTentative(configuration);
  if (!onProgress || !canSample || !configuration.provesSymmetry || transformations.length > 1)
    return options;
  return {
    ...options,
    onProgress(progress) {
      const isMost = calls.imageRuns > Math.max(calls.runs, effortOf(meter.search)) / 2;
      const isMostlyProof = progress.seconds >= LONG_SEARCH && isMost;
      onProgress({ ...progress, ...(isMostlyProof && { isMostlyProof }) });
    },
  };
}
