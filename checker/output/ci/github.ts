/** Formats results for GitHub Actions: annotations on source lines, and a Markdown job summary. */

import { escapeInvisibleInLines } from '../../language/values/escape.ts';
import { traceToMermaid } from '../render/formats/mermaid.ts';
import { traceToText } from '../render/trace-text.ts';
import { diagnosticText } from '../report/diagnostics.ts';
import { codeBlock, literalLines } from '../report/markdown.ts';
import { duration, pluralise } from '../text/numbers.ts';
import {
  hasFailed,
  isFailing,
  noticesOf,
  type Suite,
  type SuiteCase,
  warningLocation,
} from './suite.ts';

/**
 * Formats failures as workflow commands, which GitHub shows as annotations on the lines of the properties. A check without failures reports
 * its undecided properties instead. Warnings follow, as errors if they fail the check, and accepted changes and skipped specs as notices.
 */
export const toAnnotations = (suites: readonly Suite[]): string => {
  const errors = suites.flatMap(({ name, cases }) =>
    cases.filter(hasFailed).map((testCase) => annotation('error', name, testCase)),
  );
  const warnings = suites.flatMap(({ name, cases }) =>
    cases.some(hasFailed)
      ? []
      : cases
          .filter(({ state }) => state === 'undecided')
          .map((testCase) => annotation('warning', name, testCase)),
  );
  const diagnostics = (level: 'error' | 'warning') =>
    suites.flatMap(({ warnings = [], ...suite }) =>
      warnings
        .filter((warning) => isFailing(warning, suite) === (level === 'error'))
        .map((warning) =>
          annotation(level, suite.name, {
            name: warning.code,
            message: warning.message,
            location: warningLocation(warning),
          }),
        ),
    );
  const notices = suites.flatMap((suite) =>
    noticesOf(suite).map((testCase) => annotation('notice', suite.name, testCase)),
  );
  return [
    ...noteOverflow('error', [...errors, ...diagnostics('error')]),
    ...noteOverflow('warning', [...warnings, ...diagnostics('warning')]),
    ...noteOverflow('notice', notices),
  ].join('');
};

type Level = 'error' | 'warning' | 'notice';

/** GitHub shows no more annotations of a level than this for one step. */
const MAX_ANNOTATIONS = 10;

/** If there are too many annotations, makes the last visible one say how many more there are. */
const noteOverflow = (level: Level, all: readonly string[]): readonly string[] =>
  all.length <= MAX_ANNOTATIONS
    ? all
    : all.toSpliced(
        MAX_ANNOTATIONS - 1,
        0,
        `::${level} title=Holds::${all.length - MAX_ANNOTATIONS + 1} more annotations are in this step's log.\n`,
      );

function annotation(
  level: Level,
  check: string,
  testCase: Pick<SuiteCase, 'name' | 'message' | 'location'>,
): string {
  const settings = Object.entries({ ...testCase.location, title: `${check}: ${testCase.name}` })
    .map(([key, value]) => `${key}=${percentEncode(String(value), /[%\r\n:,]/g)}`)
    .join(',');
  return `::${level} ${settings}::${percentEncode(testCase.message, /[%\r\n]/g)}\n`;
}

const percentEncode = (text: string, characters: RegExp): string =>
  escapeInvisibleInLines(text).replaceAll(characters, encodeURIComponent);

/** GitHub shows no summary of more bytes than this. */
export const MAX_SUMMARY_BYTES = 2 ** 20;

/**
 * Formats the job summary, with each counterexample as a diagram and as text. If there are several checks, the passed ones are only
 * counted.
 * @param maxBytes the size limit; counterexamples are the first thing to be left out
 */
export function toSummary(suites: readonly Suite[], maxBytes = MAX_SUMMARY_BYTES): string {
  const listed = suites.filter(
    ({ cases, warnings = [], isListed }) =>
      isListed ||
      suites.length === 1 ||
      warnings.length > 0 ||
      cases.some(({ state }) => state !== 'passed'),
  );
  const passCount = suites.length - listed.length;
  let remaining = maxBytes - OVERFLOW_NOTE.length - 100;
  let isComplete = true;
  const sections = listed.flatMap((suite) => {
    const versions = [formatSuite(suite, counterexampleBlocks), formatSuite(suite, () => [])];
    const index = versions.findIndex((text) => bytesOf(text) <= remaining);
    const text = versions[index];
    isComplete &&= index === 0;
    remaining -= bytesOf(text ?? '');
    return text ?? [];
  });
  const passNote = passCount === 0 ? [] : [`${pluralise(passCount, 'check')} passed.\n`];
  return [...sections, ...passNote, ...(isComplete ? [] : [OVERFLOW_NOTE])].join('\n');
}

const OVERFLOW_NOTE = 'The remaining results did not fit into this summary.\n';

const bytesOf = (text: string): number => new TextEncoder().encode(`${text}\n`).length;

const MARKS = { passed: '✅', failed: '❌', undecided: '❔', error: '❌', skipped: '⏭️' } as const;

const formatSuite = (
  { name, verdict, states, unit = 'state', seconds, cases, warnings = [], notes = [] }: Suite,
  detailsOf: (testCase: SuiteCase) => readonly string[],
): string =>
  [
    `### ${verdict} ${literalLines(name)}`,
    '',
    ...(states + seconds === 0 ? [] : [`${pluralise(states, unit)}, ${duration(seconds)}`, '']),
    ...cases.map(({ name, state, message }) => {
      const lines = literalLines(message === '' ? name : `${name}\n${message}`);
      return `- ${MARKS[state]} ${lines.replaceAll('\n', '<br>')}`;
    }),
    ...warnings.map((warning) => `- ⚠️ ${literalLines(diagnosticText(warning))}`),
    '',
    ...notes.flatMap((note) => [literalLines(note), '']),
    ...cases.flatMap(detailsOf),
  ].join('\n');

const counterexampleBlocks = ({ trace }: SuiteCase): readonly string[] =>
  trace === undefined
    ? []
    : [
        codeBlock('mermaid', traceToMermaid(trace)),
        `<details><summary>Steps</summary>\n\n${codeBlock('text', keepTail(traceToText(trace)))}\n</details>\n`,
      ];

/** The maximum length of a counterexample's text. */
const MAX_TRACE_LENGTH = 50_000;

/** Keeps only the last lines of a string that is too long. */
const keepTail = (text: string): string =>
  text.length <= MAX_TRACE_LENGTH
    ? text
    : `… earlier steps are omitted\n${text.slice(text.indexOf('\n', text.length - MAX_TRACE_LENGTH) + 1)}`;
