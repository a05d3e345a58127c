/** Summarises for the report how far `--for` has searched exhaustively with settings larger than those of the declared scopes. */

import type { ParameterValue, ParameterValues } from '../../../language/model/parameters.ts';
import { type IntegerSetting, increment, subsumes } from '../settings.ts';
import { type ExhaustiveSearches, findCandidates } from './exhaustive-plan.ts';
import {
  type ExhaustiveSummary,
  isOverconstrained,
  isUnfinished,
  prunesNothing,
  SummaryIndex,
} from './summaries.ts';

/** How far one setting was raised above a scope, with the others unchanged. The field names are those of the JSON report. */
export interface SettingExtent {
  readonly setting: string;
  /** The value in the scope. */
  readonly own: ParameterValue;
  /** The highest value that was searched completely. */
  readonly to: ParameterValue;
  /** The bounds that had to be raised with it, because they were too low for the larger system (overconstrained it). */
  readonly with: ParameterValues;
  /** Whether the search with the next value was started. */
  readonly isBegun: boolean;
  /** Whether larger values add nothing, because the bound pruned no transition. */
  readonly isAll: boolean;
}

/** How far each setting was raised above each scope. */
export const searchedExtents = (
  state: ExhaustiveSearches,
): readonly (readonly SettingExtent[])[] => {
  const { scopes, searched, settings } = state;
  const results = new SummaryIndex([...scopes, ...searched], settings);
  return scopes.map((scope) => settings.map((setting) => extentOf(scope, setting, results, state)));
};

function extentOf(
  scope: ExhaustiveSummary,
  setting: IntegerSetting,
  results: SummaryIndex,
  { settings, searched }: ExhaustiveSearches,
): SettingExtent {
  const { name, kind } = setting;
  let { parameters } = scope;
  let last = scope;
  let raisedBounds: ParameterValues = {};
  for (;;) {
    const next = increment(parameters, setting);
    const result = next && results.get(next);
    const needsHigherBounds =
      result?.end === 'complete' && isOverconstrained(result, scope, settings);
    const found =
      next && needsHigherBounds ? findWithHigherBounds(next, scope, searched, settings) : result;
    if (next === undefined || found?.end !== 'complete')
      return {
        setting: name,
        own: scope.parameters[name] ?? '',
        to: parameters[name] ?? '',
        with: raisedBounds,
        isBegun: isUnfinished(result),
        isAll: kind === 'bound' && prunesNothing(last, name),
      };
    raisedBounds = needsHigherBounds ? boundsAbove(scope, found, settings) : {};
    parameters = next;
    last = found;
  }
}

/** The bounds that are higher than in the scope. */
const boundsAbove = (
  scope: ExhaustiveSummary,
  { parameters }: ExhaustiveSummary,
  settings: readonly IntegerSetting[],
): ParameterValues =>
  Object.fromEntries(
    settings.flatMap(({ name, kind }) => {
      const value = parameters[name];
      return kind === 'process count' || value === undefined || value === scope.parameters[name]
        ? []
        : [[name, value]];
    }),
  );

/** The smallest complete search of a larger system whose bounds are high enough not to overconstrain it. */
const findWithHigherBounds = (
  parameters: ParameterValues,
  scope: ExhaustiveSummary,
  searched: readonly ExhaustiveSummary[],
  settings: readonly IntegerSetting[],
): ExhaustiveSummary | undefined =>
  searched
    .filter(
      (summary) =>
        summary.end === 'complete' &&
        subsumes(settings, summary, parameters) &&
        !isOverconstrained(summary, scope, settings),
    )
    .toSorted((left, right) => left.states - right.states)[0];

/** The smallest search that a limit stopped, which the user may want to run on its own. */
export const smallestUnfinished = (state: ExhaustiveSearches): ExhaustiveSummary | undefined =>
  findCandidates(state)
    .toSorted((left, right) => left.estimate - right.estimate)
    .find(({ unfinished }) => unfinished !== undefined && unfinished.states > 0)?.unfinished;
