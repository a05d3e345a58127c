/** Decides whether the report of `holds check` suggests next steps. */

import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { describeNextSteps } from '../../output/report/next-steps/next-steps.ts';
import type { CheckReport } from '../../output/report/outcome.ts';
import { searchesOf } from '../../output/report/scopes-section.ts';
import { isNearlyDone } from '../../search/engine/nearly-done.ts';
import { runInMacrotask } from '../../search/limits/macrotask.ts';
import { buildScopes } from '../check-spec.ts';
import type { CheckRequest } from './request.ts';

/** @param isOnlySpec whether the command checks no other spec */
export async function nextStepsFor(
  spec: Spec,
  { result: combined }: CheckReport,
  request: CheckRequest,
  isOnlySpec: boolean,
): Promise<readonly string[]> {
  const result = searchesOf(combined).at(-1)!;
  const isUnfinished = result.parts !== undefined && combined.outcome === 'inconclusive';
  const isPartial = request.from !== undefined || result.strategy === 'random';
  if (!isUnfinished || isPartial || isNearlyDone(result) || request.format === 'json') return [];
  const scope = buildScopes(spec, selectionOf(result))[0]!;
  const usesSymmetry = request.symmetry !== false;
  const finishedScopes = searchesOf(combined).flatMap((one) => (one.complete ? one.scope : []));
  return runInMacrotask(() =>
    describeNextSteps({ ...result, spec, scope, usesSymmetry, isOnlySpec, finishedScopes }),
  );
}
