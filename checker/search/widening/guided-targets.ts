/** Chooses the configurations in which `check --for` runs guided search: unfinished scopes, or scopes with raised bounds. */

import type { ParameterValues } from '../../language/model/parameters.ts';
import type { Chosen } from './larger-search.ts';
import { isFault, type Raisable, raised } from './raisable.ts';
import { keyOf } from './results.ts';

/** A configuration for guided search. */
export interface Target extends Chosen {
  /** From 1. The target's share of the time is inversely proportional to this. */
  readonly rank: number;
}

/** A scope that was searched exhaustively. */
interface Scope extends Chosen {
  readonly states: number;
}

type IsValid = (parameters: ParameterValues) => boolean;

/** The scopes themselves, if their exhaustive search did not finish. The first is the one in which it stopped. */
export const unfinishedTargets = (scopes: readonly Chosen[]): readonly Target[] =>
  scopes.map(({ scope, set = {}, parameters }, at) => ({
    scope,
    set,
    parameters,
    rank: at === 0 ? 1 : 2,
  }));

/**
 * Configurations well above the scopes, best first. A deep bug often needs several bounds raised together, so each scope gets all its
 * bounds raised by one, then by two, and then more processes as well.
 * @param isValid whether `assume` and the model accept some parameters
 */
export function largerTargets(
  scopes: readonly Scope[],
  raisable: readonly Raisable[],
  isValid: IsValid,
): readonly Target[] {
  const bounds = raisable.filter(({ kind }) => kind === 'bound');
  const sizes = raisable.filter(({ kind }) => kind === 'size');
  const targets = mostUnlikeFirst(scopes, bounds).flatMap((scope, at) => {
    const once = raisedTogether(scope.parameters, bounds, isValid);
    const twice = raisedTogether(once, bounds, isValid);
    return [once, twice, raisedTogether(twice, sizes, isValid)].map((parameters, level) => ({
      scope: scope.scope,
      set: { ...scope.set, ...changedFrom(scope.parameters, parameters) },
      parameters,
      rank: 1 + at + level,
    }));
  });
  const seen = new Set(scopes.map(({ parameters }) => keyOf(parameters)));
  return targets
    .toSorted((one, other) => one.rank - other.rank)
    .filter(({ parameters }) => !seen.has(keyOf(parameters)) && seen.add(keyOf(parameters)));
}

/** The parameters whose values differ from those in `base`. */
export const changedFrom = (base: ParameterValues, parameters: ParameterValues): ParameterValues =>
  Object.fromEntries(Object.entries(parameters).filter(([name, value]) => value !== base[name]));

/** Raises all the settings by one or, if that is not valid, as many of them as possible. */
function raisedTogether(
  parameters: ParameterValues,
  settings: readonly Raisable[],
  isValid: IsValid,
): ParameterValues {
  const all = settings.reduce((lower, one) => raised(lower, one) ?? lower, parameters);
  if (all === parameters || isValid(all)) return all;
  return settings.reduce((lower, one) => {
    const next = raised(lower, one);
    // A protocol may need an odd number of processes.
    const candidates = [next, next && raised(next, one)];
    return candidates.find((higher) => higher !== undefined && isValid(higher)) ?? lower;
  }, parameters);
}

/**
 * Orders the scopes. The one with the most kinds of fault comes first, and each later one differs from all earlier ones in as many settings
 * other than bounds as possible. Ties go to more kinds of fault, and then to more states.
 */
function mostUnlikeFirst(scopes: readonly Scope[], bounds: readonly Raisable[]): readonly Scope[] {
  const faultsOf = ({ parameters }: Scope) =>
    Object.entries(parameters).filter(([name, value]) => isFault(name) && value !== 0).length;
  const distance = (one: Scope, other: Scope) =>
    Object.keys(changedFrom(one.parameters, other.parameters)).filter(
      (name) =>
        !bounds.some((bound) => bound.name === name) &&
        // Leaving out a fault adds no behaviour.
        !(isFault(name) && other.parameters[name] === 0),
    ).length;
  const ordered: Scope[] = [];
  const rest = scopes.toSorted(
    (one, other) => faultsOf(other) - faultsOf(one) || other.states - one.states,
  );
  while (rest.length > 0) {
    const novelty = rest.map((scope) => Math.min(...ordered.map((one) => distance(one, scope))));
    ordered.push(...rest.splice(novelty.indexOf(Math.max(...novelty)), 1));
  }
  return ordered;
}
