/** Keeps the counterexample of a check that fails under `--all`, because the log and the files are all that a CI job leaves behind. */

import type { Spec } from '../../language/spec/spec.ts';
import { isCheckError } from '../../output/report/check-error.ts';
import { failureToShow, isAsDeclared } from '../../output/report/outcome.ts';
import type { Regression, RegressionRow } from '../../output/report/regression.ts';
import type { Files } from '../io/files.ts';
import { saveFiles, traceFiles, unexpectedPath } from '../result-files/counterexample-files.ts';
import { withOrigin } from './finished-check.ts';

/**
 * Saves the unexpected violation of a check, if it has one, and adds it to its row. A bug in a model also fails most of its variants, so
 * each property of a spec is shown only once.
 */
export async function withUnexpectedViolation(
  row: Regression,
  spec: Spec,
  earlier: readonly RegressionRow[],
  files: Files,
): Promise<Regression> {
  const failure = isAsDeclared(row.report) ? undefined : failureToShow(row.report);
  const isShown = earlier
    .flatMap((other) => (isCheckError(other) ? [] : (other.violation?.trace ?? [])))
    .some((trace) => trace.spec === spec.name && trace.property.name === failure?.name);
  const found = failure && !isShown && row.report.traceOf(failure);
  if (!found) return row;
  const trace = withOrigin(found, spec);
  const path = unexpectedPath(trace, spec, files);
  const saved = await saveFiles(traceFiles(trace, path), files);
  return { ...row, violation: { trace, path, files: saved } };
}
