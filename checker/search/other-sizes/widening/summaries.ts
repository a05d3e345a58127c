/** Records which settings `check --for` has searched exhaustively, so that it skips any search that a larger one subsumes. */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import type { FaultNames } from '../../../language/spec/faults.ts';
import type { Blocking } from '../../engine/blocking.ts';
import { type IntegerSetting, subsumes } from '../settings.ts';

/** The summary of an exhaustive search. `--keep` files and the JSON report have these fields. */
export interface ExhaustiveSummary extends FaultNames {
  /** The name of the scope, for a search with declared settings. */
  readonly scope?: string | undefined;
  readonly parameters: ParameterValues;
  /** `cut` means that a limit stopped the search, and `refused` that the model cannot be checked with these parameters. */
  readonly end: 'complete' | 'violated' | 'cut' | 'refused';
  /** With liveness or refinement, it counts every state of an orbit. */
  readonly states: number;
  /** The time that it took or, if a limit stopped it, its time limit. */
  readonly seconds: number;
  /** The number of transitions that each bound pruned. */
  readonly cuts: Readonly<Record<string, number>>;
  /** Present if the search is complete, but verifies nothing about its size. */
  readonly blocked?: Blocking | undefined;
  /** Present if an unlimited budget has dropped messages that a finite one keeps. */
  readonly hasOverflowed?: true;
}

export const parametersKey = (parameters: ParameterValues): string => JSON.stringify(parameters);

/** Whether a limit stopped the search. */
export const isUnfinished = (summary?: ExhaustiveSummary): boolean => summary?.end === 'cut';

export const prunesNothing = ({ cuts }: ExhaustiveSummary, bound: string): boolean =>
  cuts[bound] === 0;

/** The results of searches so far, by their parameters. */
export class SummaryIndex {
  readonly #byKey: ReadonlyMap<string, ExhaustiveSummary>;
  readonly #complete: readonly ExhaustiveSummary[];
  readonly #settings: readonly IntegerSetting[];

  /**
   * @param all if several have the same parameters, the last one counts
   * @param settings those that may be raised
   */
  constructor(all: readonly ExhaustiveSummary[], settings: readonly IntegerSetting[]) {
    this.#byKey = new Map(all.map((summary) => [parametersKey(summary.parameters), summary]));
    this.#complete = [...this.#byKey.values()].filter(({ end }) => end === 'complete');
    this.#settings = settings;
  }

  /** The result for these parameters, or that of a complete search that includes all their executions. */
  get(parameters: ParameterValues): ExhaustiveSummary | undefined {
    const exact = this.#byKey.get(parametersKey(parameters));
    if (exact !== undefined && !isUnfinished(exact)) return exact;
    const larger = this.#complete.find((summary) => subsumes(this.#settings, summary, parameters));
    return larger ?? exact;
  }
}

/**
 * Whether a bound is too low for a system: its search is blocked, or it has more processes than its scope and yet fewer states.
 * Such a search is complete, but vacuous.
 */
export const isOverconstrained = (
  summary: ExhaustiveSummary,
  scope: ExhaustiveSummary,
  settings: readonly IntegerSetting[],
): boolean =>
  summary.blocked !== undefined ||
  (summary.states < scope.states &&
    settings.some(
      ({ name, kind }) =>
        kind === 'process count' && summary.parameters[name] !== scope.parameters[name],
    ));

/** Whether one of the complete searches has visited every state of a configuration. A bound that pruned nothing might as well be infinite. */
export const isSubsumed = (
  parameters: ParameterValues,
  searches: readonly ExhaustiveSummary[],
  settings: readonly IntegerSetting[],
): boolean =>
  searches.some((search) => {
    const { end, parameters: exact, cuts: prunedCounts } = search;
    if (end !== 'complete') return false;
    const nonPruning = settings.filter(
      ({ name, kind }) => kind === 'bound' && prunedCounts[name] === 0,
    );
    const unlimited = Object.fromEntries(nonPruning.map(({ name }) => [name, Infinity]));
    return subsumes(settings, { ...search, parameters: { ...exact, ...unlimited } }, parameters);
  });
