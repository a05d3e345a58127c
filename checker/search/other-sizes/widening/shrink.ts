/**
 * Shrinks the settings of a violation that `check --for` has found, so that the user gets a small counterexample and a cheap scope to add.
 */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import { faultSettingsOf } from '../../../language/spec/faults.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import type { CheckResult } from '../../engine/result.ts';
import { violates } from '../../results/combined-result.ts';
import type { SearchContext } from '../trial.ts';
import type { ExhaustiveSearches } from './exhaustive-plan.ts';
import { runPlannedSearch } from './planned-search.ts';

/** The minimum time limit of a search with smaller settings than those of a violation, in seconds. */
const MIN_SECONDS = 10;

/**
 * A violation that guided search found is usually out of the reach of breadth-first search. These limits, in seconds, apply to each attempt
 * and to all of them together, until one succeeds.
 */
const SHORT_ATTEMPT_SECONDS = 2;
const SHORT_ATTEMPT_BUDGET = 8;

/**
 * Lowers the settings of a violation one at a time, as far as a breadth-first search still finds it. Only process counts, bounds and fault
 * budgets are lowered, so that the smaller violation is a bug of the model, too.
 * @param expected the property that must stay violated; by default any
 * @returns the result of the smallest search that found a violation, which may be `first`
 */
export async function shrinkViolation(
  context: SearchContext,
  first: CheckResult,
  state: ExhaustiveSearches,
  expected?: string,
): Promise<CheckResult> {
  let smallest = first;
  let shortAttemptSecondsLeft = SHORT_ATTEMPT_BUDGET;
  const attempt = async (parameters: ParameterValues): Promise<boolean> => {
    const isGuided = smallest.strategy === 'guided';
    if (context.options.signal?.aborted || (isGuided && shortAttemptSecondsLeft <= 0)) return false;
    const firstSeconds = first.strategy === 'guided' ? 0 : first.seconds;
    const seconds = isGuided ? SHORT_ATTEMPT_SECONDS : Math.max(MIN_SECONDS, 2 * firstSeconds);
    const { result, summary } = await runPlannedSearch(context, { parameters, seconds });
    shortAttemptSecondsLeft -= summary.seconds;
    if (result === undefined || !violates(result, expected)) return false;
    smallest = result;
    return true;
  };
  // Breadth-first search would give a shortest counterexample.
  if (first.strategy === 'guided') await attempt(first.parameters);
  for (const name of [
    ...faultSettingsOf(first),
    ...state.settings.map((setting) => setting.name),
  ]) {
    const min = minValue(name, context.spec, state);
    for (let value = min; value < Number(smallest.parameters[name]); value++)
      if (await attempt({ ...smallest.parameters, [name]: value })) break;
  }
  return smallest;
}

/** The lowest value to try: the fewest processes of any scope for a process count, or the default of another setting. */
const minValue = (name: string, spec: Spec, { scopes, settings }: ExhaustiveSearches): number =>
  settings.some((setting) => setting.name === name && setting.kind === 'process count')
    ? Math.min(...scopes.map(({ parameters }) => Number(parameters[name])))
    : Number(spec.parameters[name]?.default);
