/** Guided search looks for deep bugs in a series of independent, bounded searches of states: its rounds. */

import type { Configuration } from '../../language/spec/configuration.ts';
import { purposeOf } from '../engine/purposes.ts';
import type { GuidedResult, SearchOptions } from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';
import { isPartial } from '../engine/strategies.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { violates } from '../results/combined-result.ts';
import { checkWith, type SearchKind } from '../search-kind.ts';
import { stateSearch } from '../state-search/state-search.ts';
import { combineRounds, ENDED_BY_VIOLATION } from './combine-rounds.ts';
import { optionsOfRound } from './portfolio.ts';
import { searchInRounds } from './rounds.ts';

/** It accepts the options of its rounds, and decides the same properties. */
export const guidedSearch: SearchKind<GuidedResult> = {
  ...stateSearch,
  name: 'guided',
  search: (configuration, options) =>
    options.round?.kind === 'portfolio'
      ? runRound(configuration, options, options.round.index)
      : searchInRounds(configuration, options, (...round) => checkWith(guidedSearch, ...round)),
  distribute: searchInRounds,
};

/**
 * A partial search only looks for counterexamples. If it runs out of states it proves nothing, because it has skipped liveness and most
 * tests of purity. It does show that the model is small, so a breadth-first search then takes its place.
 */
async function runRound(
  configuration: Configuration,
  options: SearchOptions,
  round: number,
): Promise<GuidedResult> {
  const seconds = startStopwatch();
  const roundOptions = optionsOfRound(options, round, configuration.model);
  const run = (own: SearchOptions) => {
    const purpose = isPartial(own.round) ? 'partial round' : purposeOf(options);
    return searchFor(purpose, options, configuration, own, (...search) =>
      checkWith(stateSearch, ...search),
    );
  };
  const first = await run(roundOptions);
  if (roundOptions.round?.kind === 'chains') return { ...first, states: 0 };
  const isExhausted = first.stopped === 'partial search exhausted' || first.stopped === 'depth';
  if (!isPartial(roundOptions.round) || !isExhausted) {
    // Liveness is decided after the round has reached its size, which is no limit that the user set.
    const isViolated = !options.keepGoing && violates(first, configuration.violates);
    return isViolated && first.stopped === 'states' ? { ...first, ...ENDED_BY_VIOLATION } : first;
  }
  const limits = { ...limitsAfter(options.limits, seconds()), states: roundOptions.limits.states! };
  const second = await run({ ...options, strategy: 'bfs', limits });
  const { states, transitions } = second;
  return { ...combineRounds([first, second]), states, transitions, rounds: 1 };
}
