/**
 * Formats the report of `--all`, the regression run that checks every spec and variant and compares their committed counterexample files.
 */

import type { Selection } from '../../language/spec/selection.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { warningsOf } from '../../search/engine/diagnostic.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { blockedToText } from '../render/blocked-text.ts';
import { traceToText } from '../render/trace-text.ts';
import type { Colours } from '../text/colours.ts';
import { lineWidth, withLineWidth, wrapAfter, wrapLines } from '../text/layout.ts';
import { duration, pluralise, rounded } from '../text/numbers.ts';
import type { CountChange } from './changed-counts.ts';
import { type CheckError, errorLines, isCheckError, jsonError } from './check-error.ts';
import { diagnosticText } from './diagnostics.ts';
import { explainVerdict, ORIGINAL_UNVERIFIED } from './explanation/explain-verdict.ts';
import { changeCounts, type GuaranteeChange } from './guarantees/changes.ts';
import {
  type CheckReport,
  exceedsDeclaredLimit,
  expectationOf,
  failsStrictly,
  failureToShow,
  isAsDeclared,
  sizeText,
  stepsText,
} from './outcome.ts';
import type { ChangeSelection } from './selection.ts';
import { type SavedFile, savedTraceLines } from './terminal.ts';
import { VERDICT_LABELS, verdictOf } from './verdict.ts';

/** A generated file, compared with the new result. */
export interface ComparedFile {
  readonly path: string;
  /** `equivalent`: another version of Holds wrote the file, and it has the same meaning. `omitted`: the project does not keep this drawing. */
  readonly state:
    | 'identical'
    | 'equivalent'
    | 'omitted'
    | 'missing'
    | 'different'
    | 'written'
    | 'failed';
  /** Whether only verdicts and visible steps were compared, because an earlier version wrote this file about async code. */
  readonly isPartial?: true;
  /** Whether the file was to be removed. */
  readonly isObsolete?: true;
  /** Why the file could not be generated, read, written or removed. */
  readonly failure?: string;
}

/** One check of a regression run, with the files of its counterexample. */
export interface Regression {
  readonly report: CheckReport;
  /** The command that runs this check alone. */
  readonly command: string;
  readonly files: readonly ComparedFile[];
  readonly violation?: UnexpectedViolation;
  /** Whether its counts make `results.json` out of date. */
  readonly hasOtherCounts?: boolean;
  /** Whether an update has only the outline of its trace, and therefore has not recorded it. */
  readonly isTraceCutOff?: boolean;
  /** The length of its committed trace, if that stays although the new one began at another date, and so may have other waits. */
  readonly keptSteps?: number | undefined;
}

/** A counterexample that the spec does not declare. Its files are saved, but never compared. */
interface UnexpectedViolation {
  readonly trace: Trace;
  /** The path of its files, without an extension. */
  readonly path: string;
  readonly files: readonly SavedFile[];
}

/** The path of the diagram that a check has drawn, if there is one. */
export const diagramOf = ({ files }: Regression): string | null =>
  files.find(({ path }) => path.endsWith('.svg'))?.path ?? null;

/** A row of the report: a check, or the error that prevented it. */
export type RegressionRow = Regression | CheckError;

/** The outcome of a regression run. */
export interface RegressionRun {
  readonly rows: readonly RegressionRow[];
  /** The number of checks, some of which may not have run after an interruption. */
  readonly planned: number;
  /** Present with `--changed`. */
  readonly selection?: ChangeSelection | undefined;
  /** Whether `--changed` has no ref, so that it sees only uncommitted changes. */
  readonly ignoresCommits: boolean;
  /** The generated files that belong to no single check. */
  readonly sharedFiles: readonly ComparedFile[];
  readonly obsolete: readonly string[];
  /** The names of the specs that had no saved results. */
  readonly newSpecs: readonly string[];
  /** The command that records the results of this run. */
  readonly updateCommand: string;
  readonly changes: readonly GuaranteeChange[];
  readonly counts: readonly CountChange[];
  /** The message that no guarantees were compared, because their file was damaged. */
  readonly damage?: string | undefined;
}

/** Whether `--changed` has left nothing to check. */
export const isAllSkipped = ({ planned, selection }: RegressionRun): boolean =>
  selection !== undefined && planned === 0;

/** The files of the traces of all checks. */
export const traceFilesOf = ({ rows }: RegressionRun): readonly ComparedFile[] =>
  rows.flatMap((row) => (isCheckError(row) ? [] : row.files));

/** Whether all files are current, and all changes to guarantees are accepted. */
export const isOnFile = (run: RegressionRun): boolean =>
  [...run.sharedFiles, ...traceFilesOf(run)].every(isCurrent) &&
  run.changes.every(({ isAccepted }) => isAccepted);

/** Whether a check has the result that its spec declares. Its files are judged by `isOnFile`. */
export function rowStatus(row: RegressionRow): 'passed' | 'failed' | 'undecided' {
  if (isCheckError(row)) return row.kind === 'limit' ? 'undecided' : 'failed';
  const { report } = row;
  if (expectationOf(report) === 'undecided' && !exceedsDeclaredLimit(report)) return 'undecided';
  if (!isAsDeclared(report) || failsStrictly(report)) return 'failed';
  if (row.isTraceCutOff) return 'undecided';
  // A control search has a state limit of its own. Any other limit may have hidden a violation that it would have found.
  return report.controlStop === undefined || report.controlStop === 'states'
    ? 'passed'
    : 'undecided';
}

/** The status that the report marks and counts, for which changed counts are a failure too. */
const shownStatus = (row: RegressionRow) =>
  !isCheckError(row) && row.hasOtherCounts ? 'failed' : rowStatus(row);

/** Whether a file has the new content, or an equivalent one, or need not exist. */
export const isCurrent = ({ state }: ComparedFile): boolean =>
  ['identical', 'equivalent', 'omitted', 'written'].includes(state);

const DRAWING = /\.(dot|svg)$/;

/** Whether a file is the graph or the diagram of a trace. */
export const isDrawing = (path: string): boolean => DRAWING.test(path);

/** Leaves out the outdated drawings of an outdated trace, so that a report names it once. */
export function withoutImpliedDrawings(files: readonly ComparedFile[]): readonly ComparedFile[] {
  const outdated = files.filter((file) => !isCurrent(file)).map(({ path }) => path);
  return files.filter(
    ({ path, state }) =>
      !(
        state === 'different' &&
        isDrawing(path) &&
        outdated.includes(path.replace(DRAWING, '.json'))
      ),
  );
}

/** The name of a check: the spec, and its variant if there is one. */
export const checkName = ({ spec, variant }: Selection): string =>
  variant === undefined ? spec : `${spec} ${variant}`;

/**
 * The line of a check, followed by its problems.
 * @param width the width of the name column
 */
export function regressionLines(row: RegressionRow, width: number, ansi: Colours): string {
  const [symbol, colour] = {
    passed: ['✓', ansi.green] as const,
    failed: ['✗', ansi.red] as const,
    undecided: ['?', ansi.yellow] as const,
  }[shownStatus(row)];
  if (isCheckError(row)) {
    const name = escapeInvisible(checkName(row)).padEnd(width);
    return [`${colour(symbol)} ${name}  ${colour('not checked')}`, ...errorLines(row), ''].join(
      '\n',
    );
  }
  const { result } = row.report;
  const cells = [
    `${colour(symbol)} ${escapeInvisible(checkName(result)).padEnd(width)}`,
    colour(verdictOf(row.report).padEnd(12)),
    sizeText(result).padStart(18),
    duration(result.seconds).padStart(8),
    ...counterexampleCells(row),
  ];
  const problems = [
    ...problemsOf(row),
    ...(row.hasOtherCounts ? ['Its counts have changed, as listed below.'] : []),
    ...(rowStatus(row) === 'passed' && row.report.controlStop ? [ORIGINAL_UNVERIFIED] : []),
    ...warningsOf(result).map((warning) => `Warning: ${diagnosticText(warning)}`),
  ].flatMap((problem) => wrapAfter('    ', problem.replaceAll('\n', ' ')));
  // Not wrapped, so that it can be copied.
  const command = isAsDeclared(row.report) ? [] : [`    To reproduce: ${row.command}`];
  const violation = row.violation ? violationText(row.violation, ansi) : '';
  return [cells.join('  '), ...problems, ...command, violation].join('\n');
}

/** The steps and the files of a violation, indented below its check. */
function violationText({ trace, path, files }: UnexpectedViolation, ansi: Colours): string {
  const steps = withLineWidth(lineWidth() - 4, () =>
    wrapLines(traceToText(trace) + blockedToText(trace)).join('\n'),
  );
  const saved = savedTraceLines(path, files, ansi, trace.schedule === undefined);
  return `\n${steps}\n\n${saved}`.replaceAll(/^(?=.)/gm, '    ');
}

/** The length of the counterexample, and whether its files were written. */
function counterexampleCells({ report, files }: Regression): readonly string[] {
  const path = failureToShow(report)?.path;
  if (path === undefined) return [];
  const writtenCell = files.some(({ state }) => state === 'written') ? ['written'] : [];
  return [stepsText(path, report.result).padStart(8), ...writtenCell];
}

export const STRICT = 'With --strict, a warning fails the check.';

const TRACE_CUT_OFF =
  'The time limit or an interruption cut off the replay of the trace, so neither the trace nor the results of this spec were recorded. Repeat the update with more time (--max-seconds).';

/** The problems of a check that has not passed, one sentence each. */
export function problemsOf(regression: Regression): readonly string[] {
  const { report } = regression;
  if (rowStatus(regression) === 'passed') return [];
  if (!isAsDeclared(report)) return explainVerdict(report);
  if (failsStrictly(report)) return [STRICT];
  return [regression.isTraceCutOff ? TRACE_CUT_OFF : ORIGINAL_UNVERIFIED];
}

/** One sentence for each file that is missing, outdated or inaccessible. */
export const fileProblems = (files: readonly ComparedFile[]): readonly string[] =>
  files
    .filter((file) => !isCurrent(file))
    .map(({ path, state, failure, isObsolete }) =>
      state === 'failed'
        ? `${path} ${isObsolete ? 'is obsolete, but cannot be removed' : 'cannot be written or compared'}: ${failure}`
        : `${path} is ${state === 'missing' ? 'missing' : 'out of date'}.`,
    );

/** A new spec makes the shared files outdated, so it is named instead of them, unless another spec of the run may be a cause too. */
function sharedProblems({ rows, sharedFiles, newSpecs }: RegressionRun): readonly string[] {
  if (sharedFiles.every(isCurrent)) return [];
  const isExplained =
    newSpecs.length > 0 &&
    rows.every((row) => isCheckError(row) || newSpecs.includes(row.report.result.spec));
  return [
    ...newSpecs.map((name) => `${escapeInvisible(name)} is new: it has no saved results yet.`),
    ...fileProblems(sharedFiles.filter(({ state }) => !isExplained || state === 'failed')),
  ];
}

/** The problems with the files of traces. Those of a new spec go without saying. */
function traceProblems({ rows, newSpecs }: RegressionRun): readonly string[] {
  return rows.flatMap((row) => {
    if (isCheckError(row)) return [];
    const isNew = newSpecs.includes(row.report.result.spec);
    const files = row.files.filter(({ state }) => !isNew || state === 'failed');
    return fileProblems(withoutImpliedDrawings(files));
  });
}

/** The summary: the number of passed checks, unless that would make a failed run look like a pass, and how to update outdated files. */
export function regressionSummary(run: RegressionRun, ansi: Colours): string {
  const { rows, planned, sharedFiles, changes, damage, updateCommand } = run;
  const ofTraces = traceFilesOf(run);
  const problems = [...sharedProblems(run), ...traceProblems(run)];
  const passed = rows.filter((row) => rowStatus(row) === 'passed').length;
  const files = [...sharedFiles, ...ofTraces];
  const equivalent = files.filter(({ state }) => state === 'equivalent').length;
  const isPass = passed === planned && isOnFile(run);
  const line =
    passed === planned && !isPass
      ? 'Failed: the result files do not match the specs, although no verdict is unexpected'
      : countLine(run);
  return [
    '',
    ansi.bold(isPass ? ansi.green(line) : ansi.red(line)),
    ...(isAllSkipped(run) && run.ignoresCommits
      ? ['To include committed changes, name their base, as in --changed main.']
      : []),
    ...changeCounts(changes, ansi),
    ...(damage === undefined ? [] : wrapAfter('', damage).map((text) => ansi.yellow(text))),
    ...problems.map((problem) => ansi.red(problem)),
    ...(files.every(isCurrent)
      ? []
      : [`If the change is intended, update the files: ${updateCommand}`]),
    ...(equivalent === 0 || !isPass
      ? []
      : [
          `${pluralise(equivalent, 'file')} would now be written differently, but ${equivalent === 1 ? 'is' : 'are'} still valid. To regenerate: ${updateCommand}`,
        ]),
    ...(isPass && files.some(({ isPartial }) => isPartial)
      ? ['For async code in those files, only verdicts and visible steps were compared.']
      : []),
    '',
  ].join('\n');
}

function countLine(run: RegressionRun): string {
  const passed = run.rows.filter((row) => shownStatus(row) === 'passed').length;
  const skipped = run.selection?.skipped.length ?? 0;
  const note = skipped === 0 ? '' : `, ${pluralise(skipped, 'spec')} skipped`;
  return isAllSkipped(run)
    ? `No spec is affected by ${run.ignoresCommits ? 'an uncommitted' : 'a'} change: nothing checked${note}`
    : `${passed} of ${pluralise(run.planned, 'check')} as expected${note}`;
}

/** The report on files that no check writes any more; empty if there are none. */
export function obsoleteText(
  { obsolete, sharedFiles, updateCommand }: RegressionRun,
  isRemoved: boolean,
): string {
  // The summary names those that could not be removed.
  const paths = obsolete.filter((path) => !sharedFiles.some((file) => file.path === path));
  if (paths.length === 0) return '';
  const heading = isRemoved
    ? 'Removed obsolete files:'
    : `These files are obsolete. To remove them: ${updateCommand}`;
  return ['', heading, ...paths.map((path) => `  ${path}`), ''].join('\n');
}

/** The regression run for `--format json`. */
export function jsonRegression(run: RegressionRun): object {
  const { rows, planned, sharedFiles: files, obsolete, changes: guarantees, counts, damage } = run;
  const isEachPassed = rows.length === planned && rows.every((row) => rowStatus(row) === 'passed');
  const passed = isEachPassed && isOnFile(run);
  return {
    passed,
    planned,
    ...run.selection,
    guarantees,
    counts,
    damage,
    files,
    obsolete,
    checks: rows.map(jsonRow),
  };
}

function jsonRow(row: RegressionRow): object {
  const state = rowStatus(row);
  if (isCheckError(row))
    return { ...jsonError(row), state, files: [], problems: [row.message], diagnostics: [] };
  const { result, violates } = row.report;
  const outdated = fileProblems(row.files);
  return {
    spec: result.spec,
    variant: result.variant ?? null,
    // Scripts rely on this field for the files, too.
    state: outdated.length > 0 ? 'failed' : state,
    verdict: VERDICT_LABELS[verdictOf(row.report)],
    outcome: result.outcome,
    violates: violates ?? null,
    complete: result.complete,
    states: result.states,
    transitions: result.transitions,
    seconds: rounded(result.seconds, 1000),
    files: row.files,
    saved: row.violation?.files,
    problems: [...outdated, ...problemsOf(row)],
    diagnostics: result.diagnostics ?? [],
  };
}
