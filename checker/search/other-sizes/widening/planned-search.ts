/** Runs one search that `check --for` has planned, and summarises the result. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { faultNamesOf } from '../../../language/spec/faults.ts';
import type { CheckResult, SearchOptions } from '../../engine/result.ts';
import { comparableStates } from '../../results/combined-result.ts';
import { runTrial, type SearchContext, type SearchSettings } from '../trial.ts';
import { type ExhaustiveSummary, isUnfinished } from './summaries.ts';

/** A search with its time limit. It is breadth-first unless it names a round of guided search. */
export interface PlannedSearch extends SearchSettings {
  readonly seconds: number;
  readonly guided?: { readonly seed: number; readonly round: number };
}

/** The outcome of a planned search. */
export interface PlannedOutcome {
  readonly summary: ExhaustiveSummary;
  /** Undefined if the settings were rejected, or the search ended without a result. */
  readonly result?: CheckResult;
  readonly configuration?: Configuration;
  /** The reason why the model cannot be checked with these settings, although it can be built. */
  readonly error?: string | undefined;
}

/** Runs one search within its time limit. */
export async function runPlannedSearch(
  context: SearchContext,
  search: PlannedSearch,
): Promise<PlannedOutcome> {
  const { parameters, seconds, guided } = search;
  const options: SearchOptions = {
    ...context.options,
    ...(guided === undefined
      ? { strategy: 'bfs' }
      : {
          strategy: 'guided',
          seed: guided.seed,
          round: { kind: 'portfolio', index: guided.round },
        }),
    limits: { ...context.options.limits, seconds },
  };
  const trial = await runTrial({ ...context, options }, search);
  const empty = { parameters, states: 0, seconds: 0, cuts: {} };
  if (trial.end === 'refused') return { summary: { ...empty, end: 'refused' }, error: trial.error };
  if (trial.end === 'cut') return { summary: { ...empty, seconds, end: 'cut' } };
  const { result, configuration } = trial;
  const summary = { ...summariseSearch(result), parameters };
  // A search that ran out of memory would gain nothing from another attempt with the same time.
  const reachedLimit = isUnfinished(summary) && result.stopped !== 'interrupted';
  return { summary: reachedLimit ? { ...summary, seconds } : summary, result, configuration };
}

/** The parts of a result on which the choice of later searches depends. */
export const summariseSearch = (result: CheckResult): ExhaustiveSummary => ({
  scope: result.scope,
  parameters: result.parameters,
  ...faultNamesOf(result),
  end: endOf(result),
  ...(result.blocked && { blocked: result.blocked }),
  ...(result.hasOverflowed && { hasOverflowed: true }),
  states: comparableStates(result),
  seconds: result.seconds,
  cuts: Object.fromEntries(result.limits.map(({ name, cut }) => [name, cut])),
});

function endOf({ outcome, complete }: CheckResult): ExhaustiveSummary['end'] {
  if (outcome === 'violated') return 'violated';
  return complete && outcome === 'holds' ? 'complete' : 'cut';
}
