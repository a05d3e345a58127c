/** The only way to start a secondary search: one that serves another search, its parent, or follows from that one's result. */

import { PURPOSES, type PurposeRules, type SearchPurpose } from './purposes.ts';
import type { SearchLimits, SearchOptions } from './result.ts';

type Inherited = Pick<SearchOptions, 'purpose' | 'engine' | 'symmetry' | 'signal' | 'limits'>;

/**
 * Runs a search with its parent's engine, symmetry and signal, and with the limits that its purpose leaves it.
 * @param parent the parent's options, with the limits that remain
 * @param target the scope or scopes to search
 * @param own its other options. Their limits can only tighten those that it inherits
 */
export function searchFor<Target, const Own extends object, Result>(
  purpose: SearchPurpose,
  parent: Inherited,
  target: Target,
  own: Own & { readonly limits?: SearchLimits },
  run: (target: Target, options: NoInfer<Own> & Inherited) => Result,
): Result {
  const { engine = 'auto', symmetry = false, signal } = parent;
  const limits = limitsFor(PURPOSES[purpose], parent.limits, own.limits);
  return run(target, { ...own, purpose, engine, symmetry, limits, ...(signal && { signal }) });
}

function limitsFor(
  { ignores = [], memoryShare = 1 }: PurposeRules,
  parent: SearchLimits,
  own: SearchLimits = {},
): SearchLimits {
  const limits = { ...parent };
  for (const name of ignores) delete limits[name];
  if (limits.megabytes !== undefined) limits.megabytes *= memoryShare;
  for (const name of ['states', 'depth', 'seconds', 'megabytes'] as const)
    if (own[name] !== undefined) limits[name] = Math.min(own[name], limits[name] ?? Infinity);
  return limits;
}
