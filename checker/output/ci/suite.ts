/** Converts results to test suites and cases, the common input of the CI formats (JUnit, SARIF and GitHub). */

import { NO_EXCEPTION } from '../../language/model/built-in-properties.ts';
import { escapeInvisible, escapeInvisibleInLines } from '../../language/values/escape.ts';
import { type Diagnostic, warningsOf } from '../../search/engine/diagnostic.ts';
import type { PropertyResult } from '../../search/engine/result.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { FileLocation, SourceLocator } from '../render/formats/source-locator.ts';
import { type CountChange, describeCountChange } from '../report/changed-counts.ts';
import type { CheckError } from '../report/check-error.ts';
import { commandLine } from '../report/command-line.ts';
import { explainVerdict } from '../report/explanation/explain-verdict.ts';
import { failureText } from '../report/explanation/failures.ts';
import { CHANGE_HEADINGS, type GuaranteeChange } from '../report/guarantees/changes.ts';
import {
  type CheckReport,
  failureToShow,
  isFailed,
  selectionNotes,
  unitOf,
} from '../report/outcome.ts';
import {
  type ComparedFile,
  checkName,
  fileProblems,
  isCurrent,
  problemsOf,
  type Regression,
  rowStatus,
} from '../report/regression.ts';
import { VERDICT_LABELS, verdictOf } from '../report/verdict.ts';

/** The results of one check. */
export interface Suite {
  /** The spec, and its variant if there is one. */
  readonly name: string;
  readonly verdict: string;
  readonly seconds: number;
  readonly states: number;
  /** The unit of `states`, in the singular. The default is `state`. */
  readonly unit?: string;
  readonly cases: readonly SuiteCase[];
  readonly warnings?: readonly Diagnostic[];
  /** Sentences on what `--property` left out, and on which configurations `--for` searched exhaustively, and which only partly. */
  readonly notes?: readonly string[];
  /** The command that reproduces the failures, if checking the spec by its name does not. */
  readonly command?: string;
  /** Whether a summary lists it even if all its cases pass. */
  readonly isListed?: boolean;
  /** Whether the warnings fail the check. */
  readonly isStrict?: boolean | undefined;
  /** Finds source lines; undefined if the spec's file is unknown. */
  readonly locator: SourceLocator | undefined;
}

/**
 * Rewrites the file paths in suites.
 * @param pathOf returns another path for the same file
 */
export const mapPaths = (
  suites: readonly Suite[],
  pathOf: (file: string) => string,
): readonly Suite[] => {
  const relocate = (location: FileLocation): FileLocation => ({
    ...location,
    file: pathOf(location.file),
  });
  return suites.map(({ locator, cases, warnings = [], ...suite }) => ({
    ...suite,
    warnings: warnings.map((warning) =>
      warning.file === undefined ? warning : { ...warning, file: pathOf(warning.file) },
    ),
    locator: locator && {
      ofProperty: (name) => relocate(locator.ofProperty(name)),
      ofStep: (transition) => relocate(locator.ofStep(transition)),
    },
    cases: cases.map(({ location, ...testCase }) => ({
      ...testCase,
      location: location && relocate(location),
    })),
  }));
};

/** One part of a check that passes or fails, such as a property. */
export interface SuiteCase {
  readonly name: string;
  /** `error`: it could not be checked. `skipped`: it did not need to be. */
  readonly state: 'passed' | 'failed' | 'undecided' | 'error' | 'skipped';
  /** Why it has not passed, or what qualifies its pass. */
  readonly message: string;
  readonly trace?: Trace | undefined;
  /** The line of the property. */
  readonly location: FileLocation | undefined;
}

export const hasFailed = ({ state }: SuiteCase): boolean => state === 'failed' || state === 'error';

/** Whether a warning fails its suite: with `--strict`, or by making the verdict UNTESTED. */
export const isFailing = ({ voidsPass }: Diagnostic, { isStrict }: Suite): boolean =>
  isStrict === true || voidsPass === true;

/** The accepted changes and the skipped specs, which do not fail a run, but which every format names. */
export const noticesOf = ({ isListed, cases }: Suite): readonly SuiteCase[] =>
  isListed ? cases.filter(({ state }) => state === 'passed' || state === 'skipped') : [];

/** The line that a warning points to. */
export const warningLocation = ({ file, line }: Diagnostic): FileLocation | undefined =>
  file === undefined ? undefined : { file, ...(line !== undefined && { line }) };

/** The result of a check, with a case for each property. */
export const suiteOfCheck = (report: CheckReport, locator: SourceLocator | undefined): Suite => ({
  ...suiteHeader(report, locator),
  notes: selectionNotes(report),
  cases: listedProperties(report).map((property) => {
    const [state, message = ''] = caseStatus(property, report);
    const { name } = property;
    return {
      name: escapeInvisible(name),
      state,
      message: escapeInvisibleInLines(message),
      trace: state === 'failed' ? report.traceOf(property) : undefined,
      location: locator?.ofProperty(name),
    };
  }),
});

/** A result lists an exception only if one was thrown, but a variant that expects one needs a case either way. */
function listedProperties({ result, violates }: CheckReport): readonly PropertyResult[] {
  const { properties, complete } = result;
  if (violates !== NO_EXCEPTION || properties.some(({ name }) => name === violates))
    return properties;
  return [
    ...properties,
    { name: violates, kind: 'invariant', status: complete ? 'holds' : 'undecided' },
  ];
}

/** A check of a regression run, with one case: whether everything is as the spec declares it. */
export function suiteOfRegression(regression: Regression, locator: Suite['locator']): Suite {
  const { report } = regression;
  const property = report.violates ?? failureToShow(report)?.name ?? '';
  return {
    ...suiteHeader(report, locator),
    cases: [
      {
        name: 'is as declared',
        state: rowStatus(regression),
        message: escapeInvisibleInLines(problemsOf(regression).join('\n')),
        trace: regression.violation?.trace,
        location: locator?.ofProperty(property),
      },
    ],
  };
}

/** The suite of a spec that could not be checked, with the error as its only case. */
export const suiteOfError = ({ file, message, ...subject }: CheckError): Suite => ({
  name: escapeInvisible(checkName(subject)),
  verdict: 'NOT CHECKED',
  seconds: 0,
  states: 0,
  locator: undefined,
  cases: [
    {
      name: 'can be checked',
      state: 'error',
      message: escapeInvisibleInLines(message),
      location: file === undefined ? undefined : { file },
    },
  ],
});

/** The suite of the changes to guarantees, with a case for each; none if there are no changes. */
export function suitesOfChanges(changes: readonly GuaranteeChange[]): readonly Suite[] {
  const command = commandLine('check', '', '--all');
  const cases = changes.map(({ spec, kind, text, location, isAccepted }) => ({
    name: escapeInvisible(`${spec}: ${text}`),
    state: isAccepted ? ('passed' as const) : ('failed' as const),
    message: `${CHANGE_HEADINGS[kind]}. ${isAccepted ? 'Accepted by' : 'To accept:'} ${command} --update`,
    location,
  }));
  return changeSuites('guarantees', cases);
}

/** The suite of the counts that differ from those in a file, with a case for each scope or variant; none if no count differs. */
export function suitesOfCounts(changes: readonly CountChange[], file: string): readonly Suite[] {
  const cases = changes.map((change) => ({
    name: escapeInvisible(describeCountChange(change)),
    state: change.isAccepted ? ('passed' as const) : ('failed' as const),
    message: `Changed counts. ${change.isAccepted ? 'Accepted.' : `To accept: ${commandLine('check', '', '--all --update')}`}`,
    location: { file },
  }));
  return changeSuites('counts', cases);
}

function changeSuites(name: string, cases: readonly SuiteCase[]): readonly Suite[] {
  const command = commandLine('check', '', '--all');
  const header = { name, verdict: 'CHANGED', seconds: 0, states: 0, isListed: true };
  return cases.length === 0 ? [] : [{ ...header, command, locator: undefined, cases }];
}

/** The suite that says that an update has compared no guarantees; none unless their file was damaged. */
export function suitesOfDamage(message: string | undefined, file: string): readonly Suite[] {
  if (message === undefined) return [];
  const header = {
    name: 'guarantees',
    verdict: 'NOT COMPARED',
    seconds: 0,
    states: 0,
    isListed: true,
  };
  const cases = [{ name: file, state: 'undecided' as const, message, location: { file } }];
  return [{ ...header, locator: undefined, cases }];
}

/** The suite of the specs that `--changed` has skipped, with a case for each; none if there are none. */
export function suitesOfSkipped(specs: readonly string[]): readonly Suite[] {
  const header = { name: 'skipped specs', verdict: 'NOT CHECKED', seconds: 0, states: 0 };
  const cases = specs.map((spec) => ({
    name: escapeInvisible(spec),
    state: 'skipped' as const,
    message: 'Skipped, because no change affects it.',
    location: undefined,
  }));
  return cases.length === 0 ? [] : [{ ...header, isListed: true, locator: undefined, cases }];
}

/** The suite of some generated files, with a case for each. */
export const suiteOfFiles = (files: readonly ComparedFile[]): Suite => ({
  name: 'generated files',
  verdict: files.every(isCurrent) ? 'CURRENT' : 'OUTDATED',
  seconds: 0,
  states: 0,
  locator: undefined,
  cases: files.map((file) => ({
    name: file.path,
    state: isCurrent(file) ? 'passed' : 'failed',
    message: fileProblems([file]).join(),
    location: { file: file.path },
  })),
});

function suiteHeader(report: CheckReport, locator: Suite['locator']): Omit<Suite, 'cases'> {
  const { seconds, states } = report.result;
  return {
    name: escapeInvisible(checkName(report.result)),
    verdict: VERDICT_LABELS[verdictOf(report)],
    seconds,
    states,
    unit: unitOf(report.result),
    locator,
    warnings: warningsOf(report.result),
    isStrict: report.isStrict,
  };
}

/** The state of a property's case, and its message. Agrees with the exit code. */
function caseStatus(
  property: PropertyResult,
  report: CheckReport,
): readonly [state: SuiteCase['state'], message?: string | undefined] {
  const { name, status, reason } = property;
  const { result, violates } = report;
  if (status === 'unreachable' && report.isOneOfSeveral)
    return ['undecided', 'This witness is not reached in this scope.'];
  if (isFailed(property)) return ['failed', failureText(property, report)];
  const [explanation] =
    result.outcome === 'inconclusive' ? explainVerdict(report) : [OTHER_VIOLATION];
  if (status === 'undecided') return ['undecided', reason ?? explanation];
  if (name === violates && result.outcome !== 'inconclusive')
    return [
      'failed',
      `The variant ${result.variant} must violate this property, but within these bounds it does not.`,
    ];
  return verdictOf(report) === 'untested'
    ? ['undecided', 'The check is UNTESTED, so this does not count as a pass.']
    : ['passed', property.probability && 'It holds with probability 1.'];
}

const OTHER_VIOLATION = 'The search stopped at a violation of another property.';
