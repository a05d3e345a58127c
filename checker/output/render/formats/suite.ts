/** Converts results to test suites and cases, the common input of the CI formats (JUnit, SARIF and GitHub). */

import { escapeInvisible, escapeInvisibleInLines } from '../../../language/values/escape.ts';
import { type Diagnostic, warningsOf } from '../../../search/diagnostics/diagnostic.ts';
import type { PropertyResult } from '../../../search/engine/result.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import type { CheckError } from '../../report/check-error.ts';
import { type CheckReport, failureToShow, isFailed, unitOf } from '../../report/outcome.ts';
import {
  type ComparedFile,
  checkName,
  fileProblems,
  isCurrent,
  problemsOf,
  type Regression,
  rowStatus,
} from '../../report/regression.ts';
import { explainVerdict, failureText, VERDICT_LABELS, verdictOf } from '../../report/verdict.ts';
import type { Place, Places } from './places.ts';

/** The results of one check. */
export interface Suite {
  /** The spec, and its variant if there is one. */
  readonly name: string;
  readonly verdict: string;
  readonly seconds: number;
  readonly states: number;
  /** What `states` counts, in the singular. The default is `state`. */
  readonly unit?: string;
  readonly cases: readonly Case[];
  readonly warnings?: readonly Diagnostic[];
  /** Sentences on which configurations `--for` searched exhaustively, and which only partly. */
  readonly notes?: readonly string[];
  /** The command that reproduces the failures, if checking the spec by its name does not. */
  readonly command?: string;
  /** Whether the warnings fail the check. */
  readonly isStrict?: boolean | undefined;
  /** Finds source lines; undefined if the spec's file is unknown. */
  readonly places: Places | undefined;
}

/**
 * Rewrites the file paths in suites.
 * @param pathOf returns another path for the same file
 */
export const placedBy = (
  suites: readonly Suite[],
  pathOf: (file: string) => string,
): readonly Suite[] => {
  const moved = (place: Place): Place => ({ ...place, file: pathOf(place.file) });
  return suites.map(({ places, cases, warnings = [], ...suite }) => ({
    ...suite,
    warnings: warnings.map((one) =>
      one.file === undefined ? one : { ...one, file: pathOf(one.file) },
    ),
    places: places && {
      ofProperty: (name) => moved(places.ofProperty(name)),
      ofStep: (transition) => moved(places.ofStep(transition)),
    },
    cases: cases.map(({ place, ...one }) => ({ ...one, place: place && moved(place) })),
  }));
};

/** One part of a check that passes or fails, such as a property. */
export interface Case {
  readonly name: string;
  /** `error`: it could not be checked. */
  readonly state: 'passed' | 'failed' | 'undecided' | 'error';
  /** Why it has not passed. */
  readonly message: string;
  readonly trace?: Trace | undefined;
  /** The line of the property. */
  readonly place: Place | undefined;
}

export const hasFailed = ({ state }: Case): boolean => state === 'failed' || state === 'error';

/** The line that a warning points to. */
export const placeOf = ({ file, line }: Diagnostic): Place | undefined =>
  file === undefined ? undefined : { file, ...(line !== undefined && { line }) };

/** The result of a check, with a case for each property. */
export const suiteOfCheck = (answer: CheckReport, places: Places | undefined): Suite => ({
  ...suiteOf(answer, places),
  cases: answer.result.properties.map((property) => {
    const [state, message = ''] = judged(property, answer);
    const { name } = property;
    return {
      name: escapeInvisible(name),
      state,
      message: escapeInvisibleInLines(message),
      trace: state === 'failed' ? answer.traceOf(property) : undefined,
      place: places?.ofProperty(name),
    };
  }),
});

/** A check of a regression run, with one case: whether everything is as the spec declares it. */
export function suiteOfRegression(regression: Regression, places: Places | undefined): Suite {
  const { answer } = regression;
  const property = answer.violates ?? failureToShow(answer)?.name ?? '';
  return {
    ...suiteOf(answer, places),
    cases: [
      {
        name: 'is as declared',
        state: rowStatus(regression),
        message: escapeInvisibleInLines(problemsOf(regression).join('\n')),
        place: places?.ofProperty(property),
      },
    ],
  };
}

/** The suite of a spec that could not be checked, with the error as its only case. */
export const suiteOfFault = ({ file, message, ...subject }: CheckError): Suite => ({
  name: escapeInvisible(checkName(subject)),
  verdict: 'NOT CHECKED',
  seconds: 0,
  states: 0,
  places: undefined,
  cases: [
    {
      name: 'can be checked',
      state: 'error',
      message: escapeInvisibleInLines(message),
      place: file === undefined ? undefined : { file },
    },
  ],
});

/** The suite of the generated files that cover all specs, with a case for each file. */
export const suiteOfFiles = (files: readonly ComparedFile[]): Suite => ({
  name: 'generated files',
  verdict: files.every(isCurrent) ? 'CURRENT' : 'OUTDATED',
  seconds: 0,
  states: 0,
  places: undefined,
  cases: files.map((file) => ({
    name: file.path,
    state: isCurrent(file) ? 'passed' : 'failed',
    message: fileProblems([file]).join(),
    place: { file: file.path },
  })),
});

function suiteOf(answer: CheckReport, places: Places | undefined): Omit<Suite, 'cases'> {
  const { seconds, states } = answer.result;
  const name = escapeInvisible(checkName(answer.result));
  return {
    name,
    verdict: VERDICT_LABELS[verdictOf(answer)],
    seconds,
    states,
    unit: unitOf(answer.result),
    places,
    warnings: warningsOf(answer.result),
    isStrict: answer.isStrict,
  };
}

/** The state of a property's case, and its message. Agrees with the exit code. */
function judged(
  property: PropertyResult,
  answer: CheckReport,
): readonly [state: Case['state'], message?: string | undefined] {
  const { name, status, reason } = property;
  const { result, violates } = answer;
  if (status === 'unreachable' && !answer.hasDeclaredSettings)
    return ['undecided', 'This witness is not reached with these settings.'];
  if (isFailed(property)) return ['failed', failureText(property, answer)];
  const [why] = result.outcome === 'inconclusive' ? explainVerdict(answer) : [ENDED];
  if (status === 'undecided') return ['undecided', reason ?? why];
  return name === violates && result.outcome !== 'inconclusive'
    ? [
        'failed',
        `The variant ${result.variant} must violate this property, but within these bounds it does not.`,
      ]
    : ['passed'];
}

const ENDED = 'The search stopped at a violation of another property.';
