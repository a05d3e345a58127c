/** Code that a spec never runs is not dead if one of its variants needs it. Nor is a branch that another spec of the model runs. */

import { type Finding, findingKey } from '../../../language/findings/finding.ts';
import { reasonToAccept } from '../../../language/spec/accept.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { CheckResult } from '../../engine/result.ts';
import { functionsOf } from '../../semantics/action-names.ts';
import { unusedActions } from '../model/unused-definitions.ts';
import { coverageFindings } from './findings.ts';

/** Whether a pass would warn of an unreached branch. Only then is it worth searching elsewhere. */
export const hasUnreachedBranch = (
  scope: Configuration,
  results: readonly CheckResult[],
): boolean =>
  coverageFindings(scope, results).some(
    (finding) =>
      finding.code === 'unreached-branch' && !reasonToAccept(scope.accept ?? {}, finding),
  );

/** The warnings that a pass would give of actions, handlers and timers that were never taken. A variant cannot excuse an unused fault. */
export function unusedFunctions(
  configurations: readonly Configuration[],
  results: readonly CheckResult[],
): readonly Finding[] {
  const { accept = {}, isLive } = configurations[0]!;
  const functions = configurations.flatMap(({ model }) => functionsOf(model));
  const names = functions.flatMap(({ name }) => (name === 'restart' ? [] : name));
  return unusedActions({ configurations, results }).filter(
    (finding) => !isLive && names.includes(finding.subject) && !reasonToAccept(accept, finding),
  );
}

/** Records that some findings were disproved outside these searches. */
export const withRefuted = (
  results: readonly CheckResult[],
  findings: readonly Finding[],
): readonly CheckResult[] =>
  results.map((result) => ({
    ...result,
    refuted: [...(result.refuted ?? []), ...findings.map(findingKey)],
  }));

/** Records that some probes ran outside these searches. */
export const withHitsElsewhere = (
  results: readonly CheckResult[],
  hits: readonly number[],
): readonly CheckResult[] =>
  results.map(({ coverage, ...result }) => ({
    ...result,
    ...(coverage && {
      coverage: { ...coverage, elsewhere: [...(coverage.elsewhere ?? []), ...hits] },
    }),
  }));
