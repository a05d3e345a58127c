import type { Selection } from '../language/spec/selection.ts';
import type { CheckResult, PropertyResult, SearchResult } from './engine/result.ts';
import { isWitness } from './semantics/evaluate-predicate.ts';

/**
 * The verdict of a search, or of several combined. No other function decides that a spec holds.
 * @param isOneOfSeveral whether the user has chosen one of the spec's scopes, which may leave the witnesses that it skips to the others
 */
export function outcomeOf(
  { properties, complete }: Pick<SearchResult, 'properties' | 'complete'>,
  isOneOfSeveral = false,
): CheckResult['outcome'] {
  if (properties.some(({ status }) => status === 'violated')) return 'violated';
  const isSettled = ({ kind, status, isSkipped }: PropertyResult) =>
    status !== 'undecided' || (isOneOfSeveral && isSkipped && isWitness(kind));
  return complete && properties.every(isSettled) ? 'holds' : 'inconclusive';
}

/** Only a complete search without a violation can be blocked. A variant or a mutant is judged by its violation alone. */
export const canBeBlocked = (
  result: Pick<SearchResult, 'properties' | 'complete'>,
  { variant, mutation }: Selection,
): boolean =>
  result.complete && outcomeOf(result) !== 'violated' && (variant ?? mutation) === undefined;
