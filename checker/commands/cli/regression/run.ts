/** The second step of `--all`: runs the checks of the planned specs and their variants. */

import type { Selection } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { type CheckError, isCheckError } from '../../../output/report/check-error.ts';
import { fitTo } from '../../../output/report/fit.ts';
import { expectationOf, isFailed } from '../../../output/report/outcome.ts';
import {
  checkName,
  type Regression,
  type RegressionRow,
  type RegressionRun,
  regressionLines,
} from '../../../output/report/regression.ts';
import { collectSpecResults } from '../../../output/report/spec-results.ts';
import { coloursFor } from '../../../output/text/colours.ts';
import { maxLength } from '../../../output/text/layout.ts';
import { runBatch } from '../../batch.ts';
import { findBrokenVariants } from '../../broken-variants.ts';
import type { Files } from '../../io/files.ts';
import type { DeclaredSpec } from '../../result-files/guarantees/find-changes.ts';
import { hasOtherCounts } from '../../result-files/results-json.ts';
import { toCheckError } from '../exit-code.ts';
import { specNamed } from '../load-specs.ts';
import type { RegressionRequest } from '../request.ts';
import { type CommandContext, interruptible, searchScopes } from '../search-scopes.ts';
import { type SearchSpec, sharingCoverage } from '../shared-coverage.ts';
import { withUnexpectedViolation } from '../unexpected-violation.ts';
import type { RegressionPlan } from './plan.ts';
import { checkAndCompare } from './single-check.ts';

export interface FinishedChecks extends Pick<RegressionRun, 'rows' | 'planned'> {
  /** The width of the name column. */
  readonly width: number;
  readonly isInterrupted: boolean;
}

/** Runs the checks, and prints the row of each when it ends. */
export async function runChecks(
  { specs, declared, loadedSpecs, loadErrors }: RegressionPlan,
  request: RegressionRequest,
  context: CommandContext,
): Promise<FinishedChecks> {
  const { io } = context;
  const buildErrors: CheckError[] = [];
  for (const spec of specs)
    for (const { variant, error } of await findBrokenVariants(spec))
      buildErrors.push(toCheckError(error, spec, variant));
  const errors = [...loadErrors, ...buildErrors];
  const checks = specs
    .filter(({ name }) => !buildErrors.some(({ spec }) => spec === name))
    .flatMap(withVariants);
  const width = maxLength([...errors, ...checks].map(checkName));
  const rows: RegressionRow[] = [];
  const finish = (row: RegressionRow) => {
    rows.push(row);
    if (request.format === 'text')
      io.out.write(fitTo(io.out, () => regressionLines(row, width, coloursFor(io.out))));
  };
  const isInterrupted = await interruptible(io, async (signal) => {
    for (const error of errors) finish(error);
    const search: SearchSpec = (spec, scopes) =>
      searchScopes(
        scopes,
        { ...request, variantsOf: spec },
        context,
        signal,
        `${checkName(scopes[0]!)}  `,
      );
    const searchOriginal = sharingCoverage(loadedSpecs, search);
    const start = (selection: Selection) => {
      const spec = specNamed(specs, selection.spec);
      const own = selection.variant === undefined ? searchOriginal : search;
      // An error becomes the row of this check, so that the others still run.
      return checkAndCompare(spec, selection, own, request, context, signal).catch(
        (error: unknown) => toCheckError(error, spec, selection.variant),
      );
    };
    for await (const row of runBatch(checks, start, signal)) {
      if (isCheckError(row)) finish(row);
      else {
        const spec = specNamed(specs, row.report.result.spec);
        const counted = request.update ? row : compareCounts(row, declared, io.files);
        finish(await withUnexpectedViolation(compareWithSpec(counted, rows), spec, rows, io.files));
      }
    }
    return signal.aborted;
  });
  return { rows, planned: errors.length + checks.length, width, isInterrupted };
}

/** The spec itself, followed by each of its variants. */
const withVariants = ({ name: spec, variants }: Spec): readonly Selection[] =>
  [undefined, ...Object.keys(variants)].map((variant) => ({ spec, variant }));

/** Marks the pass of a spec whose counts need an update. Its row is printed long before `results.json` is compared. */
function compareCounts(
  row: Regression,
  declared: readonly DeclaredSpec[],
  files: Files,
): Regression {
  const own = declared.find(({ spec }) => spec.name === row.report.result.spec);
  if (own === undefined || expectationOf(row.report) !== 'passed') return row;
  const results = collectSpecResults(own.spec, own.guarantees, null, row.report, []);
  return { ...row, hasOtherCounts: hasOtherCounts(results, files) };
}

/** The result of a variant proves nothing if the spec itself, which was checked before, fails the same property. */
function compareWithSpec(row: Regression, rows: readonly RegressionRow[]): Regression {
  if (row.report.violates === undefined) return row;
  const { result, violates } = row.report;
  const originalFails = rows.some(
    (earlier) =>
      !isCheckError(earlier) &&
      earlier.report.result.spec === result.spec &&
      earlier.report.result.variant === undefined &&
      earlier.report.result.properties.some(
        (property) => property.name === violates && isFailed(property),
      ),
  );
  return originalFails ? { ...row, report: { ...row.report, originalFails } } : row;
}
