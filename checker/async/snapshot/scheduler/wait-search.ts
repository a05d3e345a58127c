/**
 * Searches with as few waits as the code needs: first without any, then with slow calls that end at timers, and only if the code reads
 * dates with all of them. A violation with fewer waits is simpler, too.
 */

import type { SystemAction } from '../../../language/model/instance.ts';
import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { limitsAfter, startStopwatch } from '../../../search/limits/stopwatch.ts';
import type { Monitor, MonitoredExploration } from '../../../search/pipeline/monitor.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import type { Process } from './process-steps.ts';
import type { Waits } from './waits.ts';

/** The member that takes those steps. */
export const CLOCK = 'the clock';

/** @param actionsForTimers the actions of the clock, without the waits that matter only to code that reads dates */
export function withWaitsLast(
  search: Monitor,
  processes: readonly Process[],
  { caveats, onLimit }: Waits,
  actionsForTimers: readonly SystemAction[],
): Monitor {
  const readsDates = () => processes.some((process) => process.readsDates);
  const stages = [
    { restrict: restrictedTo([]), isEnough: () => !processes.some((process) => process.usesClock) },
    { restrict: restrictedTo(actionsForTimers), isEnough: () => !readsDates() },
  ];
  return async (engine, configuration, declared, options) => {
    const elapsed = startStopwatch();
    const { strategy, disk, prefix, keepGoing } = options;
    const searchIn = async (restricted: Configuration) => {
      const limits = limitsAfter(options.limits, elapsed());
      const result = await search(engine, restricted, declared, { ...options, limits });
      if (processes.some((process) => process.hasQuietInterval)) onLimit(LIMITS.quietRounds);
      const all = [...caveats, ...(result.caveats ?? [])].sort();
      return all.length > 0 ? { ...result, caveats: all } : result;
    };
    // Only an exhaustive search in this thread shows how the code uses the clock, and a folder on disk belongs to one search.
    const isStaged = actionsForTimers[0] && ['bfs', 'dfs'].includes(strategy) && !disk && !prefix;
    for (const [index, { restrict, isEnough }] of isStaged ? stages.entries() : []) {
      if (index > 0 && readsDates()) break;
      const result = await searchIn(restrict(configuration));
      const isViolated = !keepGoing && violates(result, configuration);
      if (isViolated || !result.exploration.complete || isEnough())
        return { ...result, restrict: (whole) => restrict(result.restrict?.(whole) ?? whole) };
    }
    return searchIn(configuration);
  };
}

/** Replaces the actions of the clock by those with the same names, or else by ones without steps. */
const restrictedTo =
  (replacements: readonly SystemAction[]) =>
  (configuration: Configuration): Configuration => {
    const { model } = configuration;
    const actions = model.actions.map((action) => {
      if (action.argument !== CLOCK) return action;
      const replacement = replacements.find(({ name }) => name === action.name);
      return replacement ?? { ...action, act: () => [], choices: () => [] };
    });
    return { ...configuration, model: { ...model, actions } };
  };

/** For a variant, only the property that it names counts. */
export function violates(
  { exploration, violation }: MonitoredExploration,
  { properties, violates: expected }: Configuration,
): boolean {
  const found = properties.filter(
    ({ kind }, index) => !isWitness(kind) && exploration.decisions[index]?.kind === 'found',
  );
  return [...found, ...(violation ? [violation] : [])].some(
    ({ name }) => name === (expected ?? name),
  );
}
