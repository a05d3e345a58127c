/**
 * A first draft is often both wrong and too large to finish. So a breadth-first search that grows large pauses now and then for a hunt: a
 * few rounds of guided search. They share no tables with it, so its counts and paths stay the same.
 */

import type { Configuration } from '../../language/spec/configuration.ts';
import { violates } from '../combined-result.ts';
import type {
  EngineResult,
  PropertyResult,
  SearchOptions,
  SearchProgress,
} from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import type { SearchKind } from '../search-kind.ts';
import { isWitness } from '../semantics/evaluate-predicate.ts';
import { stateSearch } from '../state-search.ts';
import { ENDED_BY_VIOLATION } from './combine-rounds.ts';
import { isHuntDue, roundsOfHunt } from './portfolio.ts';

/** The activity that progress reports show while the counts of the search stand still. */
export const HUNTING = 'looking for deep bugs';

export const searchWithHunts: SearchKind<EngineResult> = { ...stateSearch, search };

async function search(configuration: Configuration, options: SearchOptions): Promise<EngineResult> {
  const seconds = startStopwatch();
  let hunts = 0;
  let violations: readonly PropertyResult[] = [];
  const result = await stateSearch.search(configuration, {
    ...options,
    pause: {
      isDue: (effort) => violations.length === 0 && isHuntDue(hunts, effort),
      async run(progress, layout) {
        const onProgress = ({ megabytes, transitions }: SearchProgress) =>
          options.onProgress?.({
            ...progress,
            megabytes,
            seconds: seconds(),
            activity: { name: HUNTING, count: transitions, unit: 'step' },
          });
        onProgress({ ...progress, transitions: 0 });
        const own = { ...options, limits: {}, layout, onProgress };
        violations = await searchFor('hunt', options, configuration, own, (scope, inherited) =>
          hunt(scope, inherited, hunts++, seconds),
        );
        return violations.length > 0;
      },
    },
  });
  if (violations.length === 0) return result;
  // A built-in property has a result only where it is violated.
  const properties = new Map(result.properties.map((property) => [property.name, property]));
  for (const violation of violations)
    if (properties.get(violation.name)?.status !== 'violated')
      properties.set(violation.name, { ...violation, foundByHunt: true });
  return { ...result, ...ENDED_BY_VIOLATION, properties: [...properties.values()] };
}

/** Returns the violations of the first round that has found enough to end the search. */
async function hunt(
  configuration: Configuration,
  options: SearchOptions,
  index: number,
  seconds: () => number,
): Promise<readonly PropertyResult[]> {
  const { limits } = options;
  const { model } = configuration;
  // Whether async code expects a task to fail depends on its witnesses, and on states that a hunt may miss.
  const isAsync = model.kind === 'system' && model.isAsync;
  const properties = configuration.properties.filter(({ kind }) => isAsync || !isWitness(kind));
  const isCertain = ({ name }: PropertyResult) =>
    !isAsync || properties.some((declared) => declared.name === name);
  for (const round of roundsOfHunt(options, index, model)) {
    if (options.signal?.aborted || seconds() >= (limits.seconds ?? Infinity)) break;
    const result = await stateSearch.search(
      { ...configuration, properties },
      { ...round, limits: limitsAfter(round.limits, seconds()) },
    );
    const violations = result.properties
      .filter(isCertain)
      .filter(({ status }) => status === 'violated');
    if (violates({ properties: violations }, configuration.violates)) return violations;
  }
  return [];
}
