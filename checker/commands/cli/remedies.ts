/** Decides whether `holds check` looks for remedies after a search, and with how much effort. */

import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckReport } from '../../output/report/outcome.ts';
import { describeRemedies } from '../../output/report/remedies.ts';
import { searchesOf } from '../../output/report/scopes-section.ts';
import { isNearlyDone } from '../../search/engine/nearly-done.ts';
import { findRemedies } from '../../search/other-sizes/remedies/find-remedies.ts';
import type { CheckRequest } from './request.ts';
import { buildScopes } from './search-scopes.ts';

/**
 * The paragraphs on remedies for the text report of an unfinished search.
 * @param isOnlySpec whether the command checks no other spec
 */
export async function remediesFor(
  spec: Spec,
  { result: combined, limits, declaredLimit }: CheckReport,
  request: CheckRequest,
  isOnlySpec: boolean,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const result = searchesOf(combined).at(-1)!;
  const isUnfinished = result.parts !== undefined && combined.outcome === 'inconclusive';
  const isPartial = request.from !== undefined || result.strategy === 'random';
  if (!isUnfinished || isPartial || isNearlyDone(result) || request.format === 'json') return [];
  // These options ask for a search of limited depth, or for a large one.
  const isDeliberate =
    request.time ?? request.disk ?? request.queue ?? request.limits.depth ?? declaredLimit;
  const scope = buildScopes(spec, selectionOf(result))[0]!;
  const remedies = await findRemedies({ spec, scope, result, limits }, !isDeliberate, signal);
  return describeRemedies(spec, result, remedies, isOnlySpec);
}
