/** Records which settings `check --for` has searched exhaustively, so that it does not search what a larger search has already covered. */

import type { ParameterValues } from '../../language/model/parameters.ts';
import { covers, type Raisable } from './raisable.ts';

/** The summary of an exhaustive search. `--keep` files and the JSON report have these fields. */
export interface Searched {
  /** The name of the scope, for a search with declared settings. */
  readonly scope?: string | undefined;
  readonly parameters: ParameterValues;
  /** `cut` means that a limit came first, and `refused` that the model cannot be checked with these parameters. */
  readonly end: 'complete' | 'violated' | 'cut' | 'refused';
  readonly states: number;
  /** The time that it took or, if it was cut short, its time limit. */
  readonly seconds: number;
  /** The number of transitions that each bound pruned. */
  readonly cuts: Readonly<Record<string, number>>;
}

export const keyOf = (parameters: ParameterValues): string => JSON.stringify(parameters);

/** The results of searches so far, by their parameters. */
export class Results {
  readonly #byKey: ReadonlyMap<string, Searched>;
  readonly #complete: readonly Searched[];
  readonly #raisable: readonly Raisable[];

  /** @param all if several have the same parameters, the last one counts */
  constructor(all: readonly Searched[], raisable: readonly Raisable[]) {
    this.#byKey = new Map(all.map((one) => [keyOf(one.parameters), one]));
    this.#complete = [...this.#byKey.values()].filter(({ end }) => end === 'complete');
    this.#raisable = raisable;
  }

  /** The result for these parameters, or that of a complete search that includes all their executions. */
  at(parameters: ParameterValues): Searched | undefined {
    const own = this.#byKey.get(keyOf(parameters));
    if (own !== undefined && own.end !== 'cut') return own;
    const larger = this.#complete.find((one) => covers(this.#raisable, one.parameters, parameters));
    return larger ?? own;
  }
}

/**
 * Whether a system with more processes has fewer states than its scope, because a bound is too low for it: the messages of four servers may
 * not fit into a network for three. Such a search is complete, but vacuous.
 */
export const isChoked = (one: Searched, scope: Searched, raisable: readonly Raisable[]): boolean =>
  one.states < scope.states &&
  raisable.some(
    ({ name, kind }) => kind === 'size' && one.parameters[name] !== scope.parameters[name],
  );

/** Whether one of the complete searches has visited every state of a configuration. A bound that pruned nothing might as well be infinite. */
export const isCovered = (
  parameters: ParameterValues,
  searches: readonly Searched[],
  raisable: readonly Raisable[],
): boolean =>
  searches.some(({ end, parameters: own, cuts }) => {
    if (end !== 'complete') return false;
    const idle = raisable.filter(({ name, kind }) => kind === 'bound' && cuts[name] === 0);
    const unlimited = Object.fromEntries(idle.map(({ name }) => [name, Infinity]));
    return covers(raisable, { ...own, ...unlimited }, parameters);
  });
