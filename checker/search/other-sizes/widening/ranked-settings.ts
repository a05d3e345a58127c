/** Chooses the configurations in which `check --for` runs guided search: unfinished scopes, or scopes with raised bounds. */

import { filterEntries, minBy } from '../../../language/collections.ts';
import type { ParameterValues } from '../../../language/model/parameters.ts';
import { type FaultNames, isFaultSetting } from '../../../language/spec/faults.ts';
import type { Selection } from '../../../language/spec/selection.ts';
import { type IntegerSetting, increment } from '../settings.ts';
import type { SearchSettings } from '../trial.ts';
import { parametersKey } from './summaries.ts';

/** A configuration for guided search. */
export interface RankedSettings extends SearchSettings {
  /** From 1. The configuration's share of the time is inversely proportional to this. */
  readonly rank: number;
}

/** A scope that was searched exhaustively. */
interface Scope extends SearchSettings, FaultNames {
  readonly states: number;
}

type IsValid = (parameters: ParameterValues) => boolean;

/** The scopes themselves, if their exhaustive search did not finish. The first is the one in which it stopped. */
export const rankUnfinished = (scopes: readonly SearchSettings[]): readonly RankedSettings[] =>
  scopes.map(({ scope, set = {}, parameters }, index) => ({
    scope,
    set,
    parameters,
    rank: index === 0 ? 1 : 2,
  }));

/**
 * Configurations well above the scopes, best first. A deep bug often needs several bounds raised together, so each scope gets all its
 * bounds raised by one, then by two, and then more processes as well.
 * @param settings the bounds and process counts that may be raised
 * @param isValid whether the spec's `assume` and the model accept some parameters
 */
export function rankLarger(
  scopes: readonly Scope[],
  settings: readonly IntegerSetting[],
  isValid: IsValid,
): readonly RankedSettings[] {
  const bounds = settings.filter(({ kind }) => kind === 'bound');
  const processCounts = settings.filter(({ kind }) => kind === 'process count');
  const ranked = orderByDiversity(scopes, bounds).flatMap((scope, index) => {
    const once = raiseTogether(scope.parameters, bounds, isValid);
    const twice = raiseTogether(once, bounds, isValid);
    return [once, twice, raiseTogether(twice, processCounts, isValid)].map((parameters, level) => ({
      scope: scope.scope,
      set: { ...scope.set, ...changedParameters(scope.parameters, parameters) },
      parameters,
      rank: 1 + index + level,
    }));
  });
  const keys = new Set(scopes.map(({ parameters }) => parametersKey(parameters)));
  return ranked
    .toSorted((left, right) => left.rank - right.rank)
    .filter(
      ({ parameters }) =>
        !keys.has(parametersKey(parameters)) && keys.add(parametersKey(parameters)),
    );
}

/** The parameters whose values differ from those in `base`. */
export const changedParameters = (
  base: ParameterValues,
  parameters: ParameterValues,
): ParameterValues => filterEntries(parameters, ([name, value]) => value !== base[name]);

/** Raises all the settings by one or, if that is not valid, as many of them as possible. */
function raiseTogether(
  parameters: ParameterValues,
  settings: readonly IntegerSetting[],
  isValid: IsValid,
): ParameterValues {
  const all = settings.reduce((lower, setting) => increment(lower, setting) ?? lower, parameters);
  if (all === parameters || isValid(all)) return all;
  return settings.reduce((lower, setting) => {
    const next = increment(lower, setting);
    // A protocol may need an odd number of processes.
    const candidates = [next, next && increment(next, setting)];
    return candidates.find((higher) => higher !== undefined && isValid(higher)) ?? lower;
  }, parameters);
}

/**
 * Orders the scopes. The one with the most kinds of fault comes first, and each later one differs from all earlier ones in as many settings
 * other than bounds as possible. Ties go to more kinds of fault, and then to more states.
 */
function orderByDiversity(
  scopes: readonly Scope[],
  bounds: readonly IntegerSetting[],
): readonly Scope[] {
  const faultKindCount = (scope: Scope) =>
    Object.entries(scope.parameters).filter(
      ([name, value]) => isFaultSetting(name, scope) && value !== 0,
    ).length;
  const distance = (left: Scope, right: Scope) =>
    Object.keys(changedParameters(left.parameters, right.parameters)).filter(
      (name) =>
        !bounds.some((bound) => bound.name === name) &&
        // Leaving out a fault adds no behaviour.
        !(isFaultSetting(name, right) && right.parameters[name] === 0),
    ).length;
  const ordered: Scope[] = [];
  const rest = scopes.toSorted(
    (left, right) => faultKindCount(right) - faultKindCount(left) || right.states - left.states,
  );
  while (rest.length > 0) {
    const novelty = rest.map((scope) =>
      Math.min(...ordered.map((earlier) => distance(earlier, scope))),
    );
    ordered.push(...rest.splice(novelty.indexOf(Math.max(...novelty)), 1));
  }
  return ordered;
}

/** Expresses parameter values as the most similar scope, plus the settings that differ from it. */
export function fromNearestScope(
  scopes: readonly (Selection & SearchSettings)[],
  parameters: ParameterValues,
): Partial<Selection> {
  const all = scopes.map(
    ({ variant, scope, set, selectedProperties, parameters: scopeValues }) => ({
      selectedProperties,
      variant,
      scope,
      set: { ...set, ...changedParameters(scopeValues, parameters) },
    }),
  );
  return minBy(all, ({ set }) => Object.keys(set).length) ?? { set: parameters };
}
