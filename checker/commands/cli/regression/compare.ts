/** The third step of `--all`: compares the results with the files that the checks share, or updates those. */

import type { Spec } from '../../../language/spec/spec.ts';
import { changedCounts } from '../../../output/report/changed-counts.ts';
import { isCheckError } from '../../../output/report/check-error.ts';
import { isAsDeclared } from '../../../output/report/outcome.ts';
import {
  diagramOf,
  isCurrent,
  type Regression,
  type RegressionRun,
} from '../../../output/report/regression.ts';
import { collectSpecResults, type SpecResults } from '../../../output/report/spec-results.ts';
import type { Files } from '../../io/files.ts';
import type { Io } from '../../io/io.ts';
import { compareFiles, removeFiles } from '../../result-files/compare-files.ts';
import { findObsoleteFiles } from '../../result-files/counterexample-files.ts';
import type { DeclaredSpec } from '../../result-files/guarantees/find-changes.ts';
import { pageFiles } from '../../result-files/page-files.ts';
import { RESULTS, resultsFiles } from '../../result-files/results-json.ts';
import { specNamed } from '../load-specs.ts';
import type { RegressionRequest } from '../request.ts';
import type { RegressionPlan } from './plan.ts';
import type { FinishedChecks } from './run.ts';

export async function compareResults(
  plan: RegressionPlan,
  { rows, planned, isInterrupted }: FinishedChecks,
  request: RegressionRequest,
  io: Io,
): Promise<RegressionRun> {
  const { selection, damage, newSpecs, updateCommand } = plan;
  const results = rows.flatMap((row) => (isCheckError(row) ? [] : [row]));
  const newResults = plan.declared.flatMap((one) => specResultsOf(one, results));
  const sharedFiles = await compareSharedFiles(plan, results, newResults, request.update, io);
  const isWholeProject = plan.hasAllSpecs && request.spec === undefined;
  const obsolete = obsoleteFiles(plan.requestedSpecs, isWholeProject, results, io.files);
  const unremoved = request.update && !isInterrupted ? removeFiles(obsolete, io.files) : [];
  const changes = plan.findChanges(results.map(({ report }) => report.result));
  return {
    rows,
    planned,
    selection,
    ignoresCommits: request.changed !== undefined && request.changed.ref === undefined,
    damage,
    newSpecs,
    updateCommand,
    sharedFiles: [...sharedFiles, ...unremoved],
    obsolete,
    changes: withAcceptance(
      changes,
      plan.loadedSpecs,
      newResults,
      request.update ? sharedFiles : [],
    ),
    counts: countChanges(results, plan.saved, newResults, sharedFiles),
  };
}

/** The results of a spec for `results.json`; none unless it and all its variants are as expected, and have their traces. */
function specResultsOf(
  { spec, guarantees }: DeclaredSpec,
  rows: readonly Regression[],
): readonly SpecResults[] {
  const [original, ...variants] = rows.filter(({ report }) => report.result.spec === spec.name);
  if (original === undefined || variants.length < Object.keys(spec.variants).length) return [];
  const reports = variants.map(({ report }) => report);
  const isComplete = [original, ...variants].every(
    (row) => isAsDeclared(row.report) && !row.isTraceCutOff,
  );
  if (!isComplete) return [];
  const results = collectSpecResults(
    spec,
    guarantees,
    diagramOf(original),
    original.report,
    reports,
  );
  const withKeptSteps = results.variants.map((variant, index) => ({
    ...variant,
    steps: variants[index]?.keptSteps ?? variant.steps,
  }));
  return [{ ...results, variants: withKeptSteps }];
}

/** Compares or rewrites `results.json` and the pages. */
function compareSharedFiles(
  { loadedSpecs, hasAllSpecs, specs, saved, selection }: RegressionPlan,
  results: readonly Regression[],
  newResults: readonly SpecResults[],
  update: boolean,
  io: Io,
): Promise<RegressionRun['sharedFiles']> {
  // The shared files are compared even if every spec is skipped.
  const kept = saved.filter(({ spec }) => selection?.skipped.includes(spec));
  const summary = resultsFiles(loadedSpecs, hasAllSpecs, [...newResults, ...kept], io.files);
  // A page that differs is accepted if the results are, since only its wording can have changed.
  const pages = newResults.flatMap((one) =>
    pageFiles(specNamed(specs, one.spec), one, results, update, io),
  );
  return compareFiles([...summary.files, ...pages], update, io.files, summary.isEquivalent);
}

/** The files that no check writes any more. The violations that this run has saved are not among them. */
function obsoleteFiles(
  specs: readonly Spec[],
  hasAllSpecs: boolean,
  rows: readonly Regression[],
  files: Files,
): readonly string[] {
  const passing = rows
    .filter(({ report }) => report.violates === undefined && isAsDeclared(report))
    .map(({ report }) => report.result.spec);
  const saved = rows.flatMap(({ violation }) => violation?.files ?? []).map(({ path }) => path);
  return findObsoleteFiles(specs, { hasAllSpecs, passing }, files).filter(
    (path) => !saved.includes(path),
  );
}

/** The counts that differ from the saved ones. Those of a spec are accepted if `results.json` is valid for its new results. */
function countChanges(
  rows: readonly Regression[],
  saved: readonly SpecResults[],
  newResults: readonly SpecResults[],
  files: RegressionRun['sharedFiles'],
): RegressionRun['counts'] {
  const isValid = files.some((file) => file.path === RESULTS && isCurrent(file));
  const accepted = isValid ? newResults.map(({ spec }) => spec) : [];
  return rows
    .flatMap(({ report }) => changedCounts(report, saved))
    .map((change) => ({ ...change, isAccepted: accepted.includes(change.spec) }));
}

/** Marks the changes that an update has recorded: those of removed specs, and of specs whose checks are all as expected. */
function withAcceptance(
  changes: RegressionRun['changes'],
  specs: readonly Spec[],
  newResults: readonly SpecResults[],
  files: RegressionRun['sharedFiles'],
): RegressionRun['changes'] {
  // A concurrent update may have written the same text first.
  const isWritten = files.some((file) => file.path === RESULTS && isCurrent(file));
  const isRecorded = (name: string) =>
    !specs.some((spec) => spec.name === name) || newResults.some(({ spec }) => spec === name);
  return changes.map((change) => ({ ...change, isAccepted: isWritten && isRecorded(change.spec) }));
}
