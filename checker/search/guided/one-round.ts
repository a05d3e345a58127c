/** Runs one round of a guided search, which looks for deep bugs in a series of independent, bounded searches. */

import type { Configuration } from '../../language/spec/configuration.ts';
import { violates } from '../engine/combined-result.ts';
import { limitsAfter, startStopwatch } from '../engine/limits/stopwatch.ts';
import type { CheckResult, SearchOptions } from '../engine/result.ts';
import { combineRounds, WITHOUT_DETAILS } from './combine-rounds.ts';
import { optionsOfRound } from './portfolio.ts';

/** Clears the report that a limit stopped the search. */
const ENDED_BY_VIOLATION = { stopped: undefined, ...WITHOUT_DETAILS };

/**
 * Runs one round of a guided search. A partial search only looks for counterexamples. If it runs out of states it proves nothing, because
 * it has skipped liveness and most tests of purity. It does show that the model is small, so a breadth-first search then takes its place.
 * @param search runs the engine
 */
export async function runRound(
  configuration: Configuration,
  options: SearchOptions,
  round: number,
  search: (options: SearchOptions) => Promise<CheckResult>,
): Promise<CheckResult> {
  const seconds = startStopwatch();
  const roundOptions = optionsOfRound(options, round, configuration.model);
  const first = await search(roundOptions);
  const isExhausted = first.stopped === 'partial search exhausted' || first.stopped === 'depth';
  if (!roundOptions.isPartial || !isExhausted) {
    // Liveness is decided after the round has reached its size, which is no limit that the user set.
    const isViolated = !options.keepGoing && violates(first, configuration.violates);
    const endsAtViolation = isViolated && first.stopped === 'states';
    return { ...first, strategy: 'guided', ...(endsAtViolation && ENDED_BY_VIOLATION) };
  }
  const limits = { ...limitsAfter(options.limits, seconds()), states: roundOptions.limits.states! };
  const second = await search({ ...options, strategy: 'bfs', limits });
  const { states, transitions } = second;
  return {
    ...combineRounds([first, second]),
    states,
    transitions,
    strategy: 'guided',
    rounds: 1,
    seconds: seconds(),
  };
}
