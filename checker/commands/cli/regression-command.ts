/**
 * `holds check --all` is the regression test of a project: every spec must hold, every variant must fail, and the committed results and
 * counterexamples must be current.
 */

import { ignoringErrors } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { deepScopesOf } from '../../language/spec/scopes.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { withRuleComments } from '../../output/render/formats/rule-comments.ts';
import { createLocator, withSources } from '../../output/render/formats/source-locator.ts';
import {
  suiteOfError,
  suiteOfFiles,
  suiteOfRegression,
  suitesOfChanges,
  suitesOfCounts,
  suitesOfDamage,
  suitesOfSkipped,
} from '../../output/render/formats/suite.ts';
import { changedCounts, countSection } from '../../output/report/changed-counts.ts';
import { checkCommand } from '../../output/report/check-command.ts';
import { type CheckError, isCheckError } from '../../output/report/check-error.ts';
import { type Colours, coloursFor, createColours } from '../../output/report/colours.ts';
import { commandLine, shellQuote } from '../../output/report/command-line.ts';
import { fitTo } from '../../output/report/fit.ts';
import { changeSections, laterChanges } from '../../output/report/guarantees/changes.ts';
import { maxLength } from '../../output/report/layout.ts';
import {
  expectationOf,
  failureToShow,
  isAsDeclared,
  isFailed,
} from '../../output/report/outcome.ts';
import {
  checkName,
  diagramOf,
  isAllSkipped,
  isCurrent,
  isOnFile,
  jsonRegression,
  obsoleteText,
  type Regression,
  type RegressionRow,
  type RegressionRun,
  regressionLines,
  regressionSummary,
  rowStatus,
  traceFilesOf,
  withoutImpliedDrawings,
} from '../../output/report/regression.ts';
import { selectionOf, selectionText } from '../../output/report/selection.ts';
import { collectSpecResults, type SpecResults } from '../../output/report/spec-results.ts';
import { violates } from '../../search/combined-result.ts';
import { runBatch } from '../batch.ts';
import { findBrokenVariants } from '../broken-variants.ts';
import type { Files } from '../io/files.ts';
import type { Io } from '../io/io.ts';
import { formatJsonOutput } from '../io/version.ts';
import { findAffectedSpecs } from '../result-files/affected-specs.ts';
import { compareFiles, traceEquivalence } from '../result-files/compare-files.ts';
import {
  findObsoleteFiles,
  readCommittedTrace,
  traceFiles,
} from '../result-files/counterexample-files.ts';
import { createChangeFinder, type DeclaredSpec } from '../result-files/guarantees/find-changes.ts';
import { guaranteesOf } from '../result-files/guarantees/guarantees-of.ts';
import { pageFiles } from '../result-files/page-files.ts';
import {
  assertNoResultsLost,
  hasOtherCounts,
  RESULTS,
  readResults,
  reportDamage,
  resultsFiles,
  withLimitForRevision,
} from '../result-files/results-json.ts';
import { EXIT, type ExitCode, exitCodeWithErrors, toCheckError } from './exit-code.ts';
import { isFile, type LoadedSpecs, selectSpecs, specNamed, subjectsOf } from './load-specs.ts';
import { type Format, inShard } from './option-values.ts';
import { writeOutputs } from './outputs.ts';
import type { RegressionRequest } from './request.ts';
import { buildScopes, type CommandContext, interruptible, searchScopes } from './search-scopes.ts';
import { searchWithControl } from './search-variant.ts';
import { type SearchSpec, sharingCoverage } from './shared-coverage.ts';
import { withUnexpectedViolation } from './unexpected-violation.ts';

/** Checks every spec and variant with its declared settings, and compares or rewrites the result files. */
export async function runRegression(
  request: RegressionRequest,
  loaded: LoadedSpecs,
  context: CommandContext,
): Promise<ExitCode> {
  const { io } = context;
  const { specs: selected, errors } = selectSpecs(loaded, ...subjectsOf(request));
  const assigned = inShard(selected, request.shard);
  if (request.spec !== undefined && request.update) assertNoResultsLost(io.files);
  const damage = reportDamage(io.files, request.update);
  // Other specs may exist if only one file was loaded, or if a module failed to load.
  const hasAllSpecs = loaded.errors.length === 0 && !isFile(request.spec ?? '');
  const names = loaded.specs.map(({ name }) => name);
  const declared = assigned.flatMap(withGuarantees);
  const findChanges = createChangeFinder(declared, hasAllSpecs ? names : undefined, io.files);
  const found = findChanges([]);
  const saved = readResults(io.files) ?? [];
  const suspects = suspectsOf(assigned, declared, found);
  const changed = request.changed && { ...request.changed, hasAllSpecs, suspects };
  const selection =
    changed && selectionOf(assigned, await findAffectedSpecs(loaded.specs, changed, io));
  const specs = assigned.filter(({ name }) => !selection?.skipped.includes(name));
  const update = updateAdvice(request, specs, io.files);
  if (request.format === 'text')
    io.out.write(fitTo(io.out, () => opening(selection, found, coloursFor(io.out))));
  const all = { ...loaded, errors };
  const batch = await runChecks(specs, declared, all, request, context);
  const { rows, planned, width, isInterrupted } = batch;
  const results = rows.flatMap((row) => (isCheckError(row) ? [] : [row]));
  const newResults = declared.flatMap((one) => specResultsOf(one, results));
  // The shared files are compared even if every spec is skipped.
  const kept = saved.filter(({ spec }) => selection?.skipped.includes(spec));
  const summary = resultsFiles(loaded.specs, hasAllSpecs, [...newResults, ...kept], io.files);
  // A page that differs is accepted if the results are, since only its wording can have changed.
  const pages = newResults.flatMap((one) =>
    pageFiles(specNamed(specs, one.spec), one, results, request.update, io),
  );
  const shared = [...summary.files, ...pages];
  const common = await compareFiles(shared, request.update, io.files, summary.isEquivalent);
  const isWholeProject = hasAllSpecs && request.spec === undefined;
  const obsolete = obsoleteFiles(selected, isWholeProject, results, io.files);
  const removes = request.update && !isInterrupted;
  if (removes) for (const path of obsolete) io.files.remove(path);
  const checks = results.map(({ report }) => report.result);
  const changes = withAcceptance(findChanges(checks), names, newResults, common);
  const counts = countChanges(results, saved, newResults, common);
  const differences = { sharedFiles: common, obsolete, changes, counts, damage };
  const run = { rows, planned, selection, ...differences, ...update };
  await writeReports(run, { found, width, removes, specs }, request, io);
  if (isInterrupted) return EXIT.interrupted;
  return exitCodeWithErrors(rows.filter(isCheckError), exitCode(results, run));
}

/** The specs that `--changed` checks whatever Git says, with the reasons. */
const suspectsOf = (
  specs: readonly Spec[],
  declared: readonly DeclaredSpec[],
  changes: RegressionRun['changes'],
) =>
  new Map([
    ...specs
      .filter((spec) => !declared.some((one) => one.spec === spec))
      .map(({ name }) => [name, 'it cannot be configured'] as const),
    ...changes.map(({ spec }) => [spec, 'its guarantees have changed'] as const),
  ]);

/** The part of the report that is known before any search. */
const opening = (
  selection: RegressionRun['selection'],
  found: RegressionRun['changes'],
  colours: Colours,
): string => selectionText(selection) + changeSections(found, colours);

interface ReportDetails {
  /** The changes to guarantees that were found before any search. */
  readonly found: RegressionRun['changes'];
  /** The width of the name column. */
  readonly width: number;
  /** Whether the obsolete files were removed. */
  readonly removes: boolean;
  readonly specs: readonly Spec[];
}

/** Prints the end of the report, and writes the files of `--output`. */
async function writeReports(
  run: RegressionRun,
  { found, width, removes, specs }: ReportDetails,
  request: RegressionRequest,
  io: Io,
): Promise<void> {
  const { rows, selection, changes, counts } = run;
  const report = (format: Format, palette: Colours) =>
    format === 'json'
      ? formatJsonOutput(jsonRegression(run))
      : laterChanges(changes, found, palette) +
        countSection(counts, palette) +
        regressionSummary(run, palette) +
        obsoleteText(run, removes);
  const text = () => report(request.format, coloursFor(io.out));
  io.out.write(request.format === 'json' ? text() : fitTo(io.out, text));
  const plain = createColours(false);
  const lines = () =>
    opening(selection, found, plain) +
    rows.map((row) => regressionLines(row, width, plain)).join('');
  await writeOutputs(
    request,
    {
      report: (format) => (format === 'text' ? lines() : '') + report(format, plain),
      traces: [],
      configurations: [],
      results: rows.flatMap((row) => (isCheckError(row) ? [] : row.report.result)),
      suites: () => suitesOfRun(run, specs),
    },
    io,
  );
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

/** The specs without saved results, and the command that updates those of this run. */
function updateAdvice(request: RegressionRequest, specs: readonly Spec[], files: Files) {
  const saved = readResults(files);
  const subjects = subjectsOf(request);
  const changed = request.changed ? ['--changed', request.changed.ref ?? []].flat() : [];
  return {
    newSpecs: specs
      .map(({ name }) => name)
      .filter((name) => saved && !saved.some(({ spec }) => spec === name)),
    updateCommand: commandLine(
      'check',
      subjects.map(shellQuote).join(' '),
      ['--all', ...changed.map(shellQuote), '--update'].join(' '),
    ),
  };
}

function suitesOfRun(run: RegressionRun, specs: readonly Spec[]) {
  const { changes, counts, damage, rows, selection, sharedFiles } = run;
  const outdated = withoutImpliedDrawings(traceFilesOf(run)).filter((file) => !isCurrent(file));
  return [
    ...suitesOfChanges(changes),
    ...suitesOfDamage(damage, RESULTS),
    ...rows.map((row) => suiteOfRow(row, specs)),
    ...suitesOfSkipped(selection?.skipped ?? []),
    ...suitesOfCounts(counts, RESULTS),
    // A summary would count this suite as the only check that has passed.
    ...(isAllSkipped(run) && isOnFile(run) ? [] : [suiteOfFiles([...sharedFiles, ...outdated])]),
  ];
}

/** Marks the changes that an update has recorded: those of removed specs, and of specs whose checks are all as expected. */
function withAcceptance(
  changes: RegressionRun['changes'],
  names: readonly string[],
  newResults: readonly SpecResults[],
  files: RegressionRun['sharedFiles'],
): RegressionRun['changes'] {
  const isWritten = files.some(({ path, state }) => path === RESULTS && state === 'written');
  const isRecorded = (name: string) =>
    !names.includes(name) || newResults.some(({ spec }) => spec === name);
  return changes.map((change) => ({ ...change, isAccepted: isWritten && isRecorded(change.spec) }));
}

/** Runs the checks of some specs, and prints the row of each when it ends. */
async function runChecks(
  specs: readonly Spec[],
  declared: readonly DeclaredSpec[],
  { specs: allSpecs, errors: loadErrors }: LoadedSpecs,
  request: RegressionRequest,
  context: CommandContext,
) {
  const { io } = context;
  const buildErrors: CheckError[] = [];
  for (const spec of specs)
    for (const { variant, error } of await findBrokenVariants(spec))
      buildErrors.push(toCheckError(error, spec, variant));
  const errors = [...loadErrors, ...buildErrors];
  const plan = specs
    .filter(({ name }) => !buildErrors.some(({ spec }) => spec === name))
    .flatMap(withVariants);
  const width = maxLength([...errors, ...plan].map(checkName));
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
    const searchOriginal = sharingCoverage(allSpecs, search);
    const start = (selection: Selection) => {
      const spec = specNamed(specs, selection.spec);
      const own = selection.variant === undefined ? searchOriginal : search;
      // An error becomes the row of this check, so that the others still run.
      return checkAndCompare(spec, selection, own, request, context, signal).catch(
        (error: unknown) => toCheckError(error, spec, selection.variant),
      );
    };
    for await (const row of runBatch(plan, start, signal)) {
      if (isCheckError(row)) finish(row);
      else {
        const spec = specNamed(specs, row.report.result.spec);
        const counted = request.update ? row : compareCounts(row, declared, io.files);
        finish(await withUnexpectedViolation(compareWithSpec(counted, rows), spec, rows, io.files));
      }
    }
    return signal.aborted;
  });
  return { rows, planned: errors.length + plan.length, width, isInterrupted };
}

/** A spec with its guarantees; none if it cannot be configured, which its check reports. */
function withGuarantees(spec: Spec): readonly DeclaredSpec[] {
  const scopes = ignoringErrors(() => buildScopes(spec, {}, true));
  return scopes === undefined ? [] : [{ spec, scopes, guarantees: guaranteesOf(spec, scopes) }];
}

const suiteOfRow = (row: RegressionRow, specs: readonly Spec[]) =>
  isCheckError(row)
    ? suiteOfError(row)
    : suiteOfRegression(
        row,
        createLocator(specNamed(specs, row.report.result.spec), row.report.result),
      );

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

/** The results of a spec for `results.json`; none unless it and all its variants are as expected. */
function specResultsOf(
  { spec, guarantees }: DeclaredSpec,
  rows: readonly Regression[],
): readonly SpecResults[] {
  const [original, ...variants] = rows.filter(({ report }) => report.result.spec === spec.name);
  if (original === undefined || variants.length < Object.keys(spec.variants).length) return [];
  const reports = variants.map(({ report }) => report);
  const isComplete = [original.report, ...reports].every(isAsDeclared);
  const diagram = diagramOf(original);
  return isComplete
    ? [collectSpecResults(spec, guarantees, diagram, original.report, reports)]
    : [];
}

/** The spec itself, followed by each of its variants. */
const withVariants = ({ name: spec, variants }: Spec): readonly Selection[] =>
  [undefined, ...Object.keys(variants)].map((variant) => ({ spec, variant }));

/** Checks a spec or variant, and compares or rewrites the files of its trace. */
async function checkAndCompare(
  spec: Spec,
  selection: Selection,
  search: SearchSpec,
  request: RegressionRequest,
  context: CommandContext,
  signal: AbortSignal,
): Promise<Regression> {
  const { variant } = selection;
  // `check NAME` must find the violation of a variant, and it skips the deep scopes.
  const configurations = buildScopes(spec, selection, variant === undefined).map((scope) =>
    request.update ? scope : withLimitForRevision(scope, context.io.files),
  );
  const searchInOrder = async () => {
    // An update must not depend on the files that it replaces.
    const first = request.update ? undefined : scopeOfTrace(configurations, context.io.files);
    const found = first && (await search(spec, [first]));
    return found && violates(found.result, found.violates) ? found : search(spec, configurations);
  };
  // The spec itself is checked before its variants, and reports its own errors.
  const checked = variant === undefined ? [] : ignoringErrors(() => buildScopes(spec, {}, true));
  const session = { request, context, signal };
  const report = await searchWithControl(spec, configurations, searchInOrder, session, checked);
  const normalRun = report.result.properties.find(({ name }) => name === spec.normalRun);
  const failure = expectationOf(report) === 'as expected' ? failureToShow(report) : undefined;
  const property = variant === undefined ? normalRun : failure;
  const trace = property && report.traceOf(property);
  const { files } = context.io;
  // `check NAME` skips the deep scopes, which are the slow ones that only `--all` runs.
  const scope = deepScopesOf(spec).find((name) => name === report.result.scope);
  const command = checkCommand(spec, { variant, scope });
  if (trace === undefined) return { report, command, files: [] };
  const all = traceFiles(withSources(withRuleComments(trace, spec), spec, false));
  const isEquivalent = traceEquivalence(trace, spec, files, signal);
  return { report, command, files: await compareFiles(all, request.update, files, isEquivalent) };
}

/**
 * The scope of a variant's committed trace, if earlier scopes would have to be exhausted to get there. A variant that declares its search is
 * left out, because its limit must suffice for all scopes together.
 */
function scopeOfTrace(configurations: readonly Configuration[], files: Files) {
  const [first, second] = configurations;
  if (first?.variant === undefined || first.search !== undefined || second === undefined)
    return undefined;
  const trace = readCommittedTrace(first.spec, first.variant, files);
  // An earlier version may have had fewer settings.
  const settings = Object.entries(trace?.parameters ?? {});
  const scope = configurations.find(({ parameters }) =>
    settings.every(([name, value]) => parameters[name] === value),
  );
  return scope === first ? undefined : scope;
}

function exitCode(rows: readonly Regression[], run: RegressionRun): ExitCode {
  const states = rows.map(rowStatus);
  if (states.includes('failed') || !isOnFile(run)) return EXIT.violated;
  return states.includes('undecided') ? EXIT.inconclusive : EXIT.ok;
}
