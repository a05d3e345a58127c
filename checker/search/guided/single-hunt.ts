/** One hunt: a few rounds of guided search. It is a search of its own, so that another process can run it. */

import type { Configuration } from '../../language/spec/configuration.ts';
import {
  type EngineResult,
  emptyStatistics,
  type PropertyResult,
  type SearchOptions,
} from '../engine/result.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { violates } from '../results/combined-result.ts';
import type { SearchKind } from '../search-kind.ts';
import { isWitness } from '../semantics/evaluate-predicate.ts';
import { stateSearch } from '../state-search/state-search.ts';
import { roundsOfHunt } from './portfolio.ts';

export const singleHunt: SearchKind<EngineResult> = { ...stateSearch, search };

const NOTHING_FOUND: EngineResult = {
  ...emptyStatistics('states'),
  symmetry: false,
  bytesPerState: 0,
  properties: [],
  limits: [],
};

/** Returns the result of the first round that has found enough to end the search, with only the violated properties. */
async function search(configuration: Configuration, options: SearchOptions): Promise<EngineResult> {
  const seconds = startStopwatch();
  const { hunt = 0, limits, signal } = options;
  const { model } = configuration;
  // Whether async code expects a task to fail depends on its witnesses, and on states that a hunt may miss.
  const isAsync = model.kind === 'system' && model.isAsync;
  const properties = configuration.properties.filter(({ kind }) => isAsync || !isWitness(kind));
  const isCertainViolation = ({ name, status }: PropertyResult) =>
    status === 'violated' && (!isAsync || properties.some((declared) => declared.name === name));
  for (const round of roundsOfHunt(options, hunt, model)) {
    if (signal?.aborted || seconds() >= (limits.seconds ?? Infinity)) break;
    const result = await stateSearch.search(
      { ...configuration, properties },
      { ...round, limits: limitsAfter(round.limits, seconds()) },
    );
    const found = { ...result, properties: result.properties.filter(isCertainViolation) };
    if (violates(found, configuration.violates)) return found;
  }
  return NOTHING_FOUND;
}
