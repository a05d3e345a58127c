/** Turns branch coverage into warnings. A branch that never ran suggests a wrong guard, or a property that holds vacuously. */

import type { Finding } from '../../../language/findings/finding.ts';
import { formatLocation } from '../../../language/findings/source-location.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isFaultName } from '../../../language/spec/faults.ts';
import { joinNames } from '../../../language/values/format.ts';
import type { BranchCondition } from '../../../loading/user-code.mjs';
import type { Diagnostic } from '../../engine/diagnostic.ts';
import type { CheckResult } from '../../engine/result.ts';
import { causeOf, truncateGuard } from '../../probes/conditions.ts';
import { probesOfModules } from '../../probes/instrumentation.ts';
import { findUnreachedBranches, hitsIn, type UnreachedBranch } from './branches.ts';

/**
 * The branches that ran in no scope. Every search must be complete.
 * @param results one for each scope
 */
export function coverageFindings(
  configuration: Configuration,
  results: readonly CheckResult[],
): readonly Finding[] {
  // A violation already calls for a look at the model, and a violated property is no longer evaluated.
  if (results.some(({ outcome }) => outcome !== 'holds')) return [];
  // Most branches of an application are not meant to run.
  if (configuration.isLive) return [];
  if (results.some(({ coverage }) => coverage === undefined)) return [notMeasured(results)];
  const unreached = findUnreachedBranches(results);
  const modelBranches = unreached.filter(({ property }) => property === undefined);
  const { model } = configuration;
  const isAsync = model.kind === 'system' && model.isAsync;
  return [
    ...(isAsync ? unreachedCode(modelBranches) : modelBranches.map(unreachedBranch)),
    ...unreached.filter(({ property }) => property !== undefined).map(unreachedConclusion),
  ];
}

const unreachedBranch = ({ location, guard }: UnreachedBranch): Finding => ({
  code: 'unreached-branch',
  subject: subjectOf(guard),
  location: guard.location,
  seen: `The branch at ${formatLocation(location)} never ran, because ${causeOf(guard)}.`,
  why: 'A wrong guard removes behaviour from the model, and with it any bug in that behaviour.',
  remedy:
    'Correct the guard, or add a scope that reaches it, perhaps with more processes or faults. Delete the branch only if the real system does not have it.',
});

const unreachedConclusion = ({ property, guard, location }: UnreachedBranch): Finding => ({
  code: 'unreached-conclusion',
  subject: `${truncateGuard(guard.text)} in ${property}`,
  property,
  location: guard.location,
  seen: `"${property}" holds vacuously, in whole or in part: its conclusion at ${formatLocation(location)} was never evaluated, because ${causeOf(guard)}.`,
  why: 'Whatever the conclusion says, it has not been checked.',
  remedy: 'Correct the premise, or add a scope in which the conclusion is needed.',
});

/** The maximum number of locations that the note on async code lists. */
const MAX_LOCATIONS = 5;

/** Application code has many branches that a test of concurrency is not meant to reach, so they share one note. */
function unreachedCode(branches: readonly UnreachedBranch[]): readonly Finding[] {
  const locations = [...new Set(branches.map(({ location }) => formatLocation(location)))];
  const [first] = branches;
  if (first === undefined) return [];
  return [
    {
      code: 'unreached-code',
      subject: 'async code',
      location: first.location,
      seen: `No interleaving ran the code at ${joinNames(locations, 'conjunction', MAX_LOCATIONS)}.`,
      why: 'A race in that code would not be found.',
      remedy: 'To see all branches in an editor, add --output lcov=lcov.info.',
    },
  ];
}

function notMeasured(results: readonly CheckResult[]): Finding {
  const isResumed = results.some(({ restored }) => restored !== undefined);
  return {
    code: 'coverage-not-measured',
    subject: 'branches',
    seen: `Branch coverage was not measured, because ${isResumed ? 'the search was resumed from disk' : 'Holds did not load the model itself'}.`,
    why: 'A guard or a premise that is never true may go unnoticed.',
    remedy: `To measure it, ${isResumed ? 'search again with an empty folder' : 'check the spec with the command holds check'}.`,
  };
}

/** The subject by which a spec accepts the warning. It has no line number, so that it survives edits elsewhere in the file. */
const subjectOf = ({ kind, text, name }: BranchCondition): string =>
  `${kind === 'case' ? 'case ' : ''}${truncateGuard(text)}${name === undefined ? '' : ` in ${name}`}`;

/** A fault has no code of its own, except for `recover`. */
const isIdleFunction = ({ code, subject }: Diagnostic): boolean =>
  code === 'action-never-taken'
    ? subject === 'restart' || !isFaultName(subject)
    : ['handler-never-ran', 'message-never-received', 'rule-never-called'].includes(code);

/** Summarises coverage for the report of a pass, as in `every branch of models/raft.ts ran`; undefined if there is nothing to report. */
export function coverageSummary(
  result: CheckResult,
): { readonly text: string; readonly isComplete: boolean } | undefined {
  if (result.selectedProperties) return undefined;
  const results = result.scopes ?? [result];
  if (result.outcome !== 'holds' || results.some(({ coverage }) => !coverage)) return undefined;
  const files = [...new Set(probesOfModules(hitsIn(results)).map(({ module }) => module))];
  const codes = (result.diagnostics ?? []).map(({ code }) => code);
  if (files.length === 0 || codes.includes('unreached-code')) return undefined;
  const where = files.length > 2 ? `${files.length} files` : files.join(' and ');
  const { length } = codes.filter(
    (code) => code === 'unreached-branch' || code === 'unreached-conclusion',
  );
  // The branches of a function that never ran are not reported, since the function is.
  if (length === 0 && result.diagnostics?.some(isIdleFunction)) return undefined;
  const text =
    length === 0
      ? `every branch of ${where} ran`
      : `${length} ${length === 1 ? 'branch' : 'branches'} of ${where} never ran`;
  return { text, isComplete: length === 0 };
}
