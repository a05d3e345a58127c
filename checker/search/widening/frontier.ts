/** Summarises for the report how far `--for` has searched exhaustively with settings larger than those of the declared scopes. */

import type { ParameterValue, ParameterValues } from '../../language/model/parameters.ts';
import { openSearches, type Situation } from './plan.ts';
import { covers, type Raisable, raised } from './raisable.ts';
import { isChoked, Results, type Searched } from './results.ts';

/** How far one setting was raised above a scope, with the others unchanged. The JSON report has these fields. */
export interface Reach {
  readonly setting: string;
  /** The value in the scope. */
  readonly own: ParameterValue;
  /** The highest value that was searched completely. */
  readonly to: ParameterValue;
  /** The bounds that had to be raised with it, because they overconstrained the larger system. */
  readonly with: ParameterValues;
  /** Whether the search with the next value was started. */
  readonly isBegun: boolean;
  /** Whether larger values add nothing, because the bound pruned no transition. */
  readonly isAll: boolean;
}

/** How far each setting was raised above each scope. */
export const frontierOf = (situation: Situation): readonly (readonly Reach[])[] => {
  const { scopes, searched, raisable } = situation;
  const results = new Results([...scopes, ...searched], raisable);
  return scopes.map((scope) => raisable.map((raise) => reachOf(scope, raise, results, situation)));
};

function reachOf(
  scope: Searched,
  raise: Raisable,
  results: Results,
  { raisable, searched }: Situation,
): Reach {
  const { name, kind } = raise;
  let { parameters } = scope;
  let last = scope;
  let room: ParameterValues = {};
  for (;;) {
    const next = raised(parameters, raise);
    const result = next && results.at(next);
    const needsRoom = result?.end === 'complete' && isChoked(result, scope, raisable);
    const found = next && needsRoom ? withRoom(next, scope, searched, raisable) : result;
    if (next === undefined || found?.end !== 'complete')
      return {
        setting: name,
        own: scope.parameters[name] ?? '',
        to: parameters[name] ?? '',
        with: room,
        isBegun: result?.end === 'cut',
        isAll: kind === 'bound' && last.cuts[name] === 0,
      };
    room = needsRoom ? boundsAbove(scope, found, raisable) : {};
    parameters = next;
    last = found;
  }
}

/** The bounds that are higher than in the scope. */
const boundsAbove = (
  scope: Searched,
  { parameters }: Searched,
  raisable: readonly Raisable[],
): ParameterValues =>
  Object.fromEntries(
    raisable.flatMap(({ name, kind }) => {
      const value = parameters[name];
      return kind === 'size' || value === undefined || value === scope.parameters[name]
        ? []
        : [[name, value]];
    }),
  );

/** The smallest complete search of a larger system whose bounds are high enough not to overconstrain it. */
const withRoom = (
  parameters: ParameterValues,
  scope: Searched,
  searched: readonly Searched[],
  raisable: readonly Raisable[],
): Searched | undefined =>
  searched
    .filter(
      (one) =>
        one.end === 'complete' &&
        covers(raisable, one.parameters, parameters) &&
        !isChoked(one, scope, raisable),
    )
    .toSorted((one, other) => one.states - other.states)[0];

/** The smallest search that was cut short, which the user may want to run on its own. */
export const unfinishedIn = (situation: Situation): Searched | undefined =>
  openSearches(situation)
    .toSorted((one, other) => one.expected - other.expected)
    .find(({ cut }) => cut !== undefined && cut.states > 0)?.cut;
