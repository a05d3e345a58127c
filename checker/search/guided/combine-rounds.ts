import { sumOf } from '../../language/collections.ts';
import { InternalError } from '../../language/errors.ts';
import { totalsOf } from '../combined-result.ts';
import { mergeEvidence } from '../engine/evidence.ts';
import type { CheckResult } from '../engine/result.ts';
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
  // A later round cannot see that an earlier one has filled a cache of an impure model, so the findings of all rounds count.
  const common = { ...last, ...mergeEvidence(results), ...effort };
  // The second case is a search that has visited every state after a prefix.
  if (last.complete || last.stopped === 'continuations exhausted') return common;
  const totals = totalsOf(results);
  return {
    ...common,
    ...totals,
    outcome: outcomeOf({ ...last, ...totals }),
    // `cut` counts the transitions that a bound pruned.
    limits: last.limits.map((bound, index) => ({
      ...bound,
      cut: sum(({ limits }) => limits[index]?.cut ?? 0),
    })),
    symmetry: false,
    ...WITHOUT_DETAILS,
  };
}
