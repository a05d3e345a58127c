import { sumOf } from '../../language/collections.ts';
import { InternalError } from '../../language/errors.ts';
import { mergeObservations, withObservationsOf } from '../engine/observations.ts';
import type { CheckResult } from '../engine/result.ts';
import { totalsOf } from '../results/combined-result.ts';
import { outcomeOf } from '../verdict.ts';

/** Clears the detailed statistics, which would describe one round and say little about the state space. */
const WITHOUT_DETAILS = { frontier: undefined, levels: undefined, parts: undefined };

/** Clears the report that a limit stopped the search. */
export const ENDED_BY_VIOLATION = { stopped: undefined, ...WITHOUT_DETAILS };

/**
 * Combines the rounds of a guided search into one result for the report. If the last round has visited
 * every state, it subsumes the others. Otherwise the counts are sums, in which a state counts once for each visit. An input may itself
 * combine several rounds.
 */
export function combineRounds(results: readonly CheckResult[]): CheckResult {
  const last = results.at(-1);
  if (last === undefined) throw new InternalError('no round has run');
  const sum = (count: (result: CheckResult) => number) => sumOf(results, count);
  const effort = {
    rounds: sum(({ rounds = 1 }) => rounds),
    seconds: sum(({ seconds }) => seconds),
  };
  // The second case is a search that has visited every state after a prefix. The earlier rounds still count as observers, because a later
  // one cannot see that they have filled a cache of an impure model.
  if (last.complete || last.stopped === 'continuations exhausted')
    return { ...withObservationsOf(last, results.slice(0, -1)), ...effort };
  const totals = totalsOf(results);
  return {
    ...last,
    ...mergeObservations(results, false),
    ...effort,
    ...totals,
    outcome: outcomeOf({ ...last, ...totals }),
    symmetry: false,
    ...WITHOUT_DETAILS,
  };
}
