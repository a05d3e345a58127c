/** Formats results for GitHub Actions: annotations on source lines, and a Markdown job summary. */

import { escapeInvisibleInLines } from '../../../language/values/escape.ts';
import { diagnosticText } from '../../report/diagnostics.ts';
import { counted, duration } from '../../report/numbers.ts';
import { traceToText } from '../trace-text.ts';
import { traceToMermaid } from './mermaid.ts';
import { type Case, hasFailed, placeOf, type Suite } from './suite.ts';

/**
 * Formats failures as workflow commands, which GitHub shows as annotations on the lines of the properties. A check without failures reports
 * its undecided properties instead. Warnings follow, as errors if the check is strict.
 */
export const toAnnotations = (suites: readonly Suite[]): string => {
  const errors = suites.flatMap(({ name, cases }) =>
    cases.filter(hasFailed).map((one) => annotation('error', name, one)),
  );
  const warnings = suites.flatMap(({ name, cases }) =>
    cases.some(hasFailed)
      ? []
      : cases
          .filter(({ state }) => state === 'undecided')
          .map((one) => annotation('warning', name, one)),
  );
  const diagnostics = (level: 'error' | 'warning') =>
    suites
      .filter(({ isStrict = false }) => isStrict === (level === 'error'))
      .flatMap(({ name, warnings = [] }) =>
        warnings.map((one) =>
          annotation(level, name, { name: one.code, message: one.message, place: placeOf(one) }),
        ),
      );
  return [
    ...withRest('error', [...errors, ...diagnostics('error')]),
    ...withRest('warning', [...warnings, ...diagnostics('warning')]),
  ].join('');
};

/** GitHub shows no more annotations of a level than this for one step. */
const MOST_SHOWN = 10;

/** If there are too many annotations, makes the last visible one say how many more there are. */
const withRest = (level: 'error' | 'warning', all: readonly string[]): readonly string[] =>
  all.length <= MOST_SHOWN
    ? all
    : all.toSpliced(
        MOST_SHOWN - 1,
        0,
        `::${level} title=Holds::${all.length - MOST_SHOWN + 1} more annotations are in this step's log.\n`,
      );

function annotation(
  level: 'error' | 'warning',
  check: string,
  one: Pick<Case, 'name' | 'message' | 'place'>,
): string {
  const settings = Object.entries({ ...one.place, title: `${check}: ${one.name}` })
    .map(([key, value]) => `${key}=${escaped(String(value), /[%\r\n:,]/g)}`)
    .join(',');
  return `::${level} ${settings}::${escaped(one.message, /[%\r\n]/g)}\n`;
}

const escaped = (text: string, characters: RegExp): string =>
  escapeInvisibleInLines(text).replaceAll(characters, encodeURIComponent);

/** GitHub shows no summary of more bytes than this. */
export const MOST_BYTES = 2 ** 20;

/**
 * Formats the job summary, with each counterexample as a diagram and as text. If there are several checks, the passed ones are only
 * counted.
 * @param maxBytes the size limit; counterexamples are the first thing to be left out
 */
export function toSummary(suites: readonly Suite[], most = MOST_BYTES): string {
  const shown = suites.filter(
    ({ cases, warnings = [] }) =>
      suites.length === 1 || warnings.length > 0 || cases.some(({ state }) => state !== 'passed'),
  );
  const rest = suites.length - shown.length;
  let left = most - LEFT_OUT.length - 100;
  let isWhole = true;
  const sections = shown.flatMap((suite) => {
    const forms = [sectionOf(suite, counterexample), sectionOf(suite, () => [])];
    const at = forms.findIndex((text) => bytesOf(text) <= left);
    const text = forms[at];
    isWhole &&= at === 0;
    left -= bytesOf(text ?? '');
    return text ?? [];
  });
  const others = rest === 0 ? [] : [`${counted(rest, 'check')} passed.\n`];
  return [...sections, ...others, ...(isWhole ? [] : [LEFT_OUT])].join('\n');
}

const LEFT_OUT = 'The remaining results did not fit into this summary.\n';

const bytesOf = (text: string): number => new TextEncoder().encode(`${text}\n`).length;

const MARKS = { passed: '✅', failed: '❌', undecided: '❔', error: '❌' } as const;

const sectionOf = (
  { name, verdict, states, unit = 'state', seconds, cases, warnings = [], notes = [] }: Suite,
  detailsOf: (one: Case) => readonly string[],
): string =>
  [
    `### ${verdict} ${plain(name)}`,
    '',
    `${counted(states, unit)}, ${duration(seconds)}`,
    '',
    ...cases.map(({ name, state, message }) => {
      const lines = plain(message === '' ? name : `${name}\n${message}`);
      return `- ${MARKS[state]} ${lines.replaceAll('\n', '<br>')}`;
    }),
    ...warnings.map((one) => `- ⚠️ ${plain(diagnosticText(one))}`),
    '',
    ...notes.flatMap((note) => [plain(note), '']),
    ...cases.flatMap(detailsOf),
  ].join('\n');

const counterexample = ({ trace }: Case): readonly string[] =>
  trace === undefined
    ? []
    : [
        fenced('mermaid', traceToMermaid(trace)),
        `<details><summary>Steps</summary>\n\n${fenced('text', endOf(traceToText(trace)))}\n</details>\n`,
      ];

/** The maximum length of a counterexample's text. */
const MOST_TEXT = 50_000;

/** Keeps only the last lines of a string that is too long. */
const endOf = (text: string): string =>
  text.length <= MOST_TEXT
    ? text
    : `… earlier steps are omitted\n${text.slice(text.indexOf('\n', text.length - MOST_TEXT) + 1)}`;

/** A fenced code block. Its fence is longer than any in the text. */
function fenced(language: string, text: string): string {
  const fence = '`'.repeat(Math.max(3, ...(text.match(/`+/g) ?? []).map((one) => one.length + 1)));
  return `${fence}${language}\n${text.trimEnd()}\n${fence}\n`;
}

const plain = (text: string): string =>
  escapeInvisibleInLines(text).replaceAll(/[\\`*_{}[\]<>#|~&$]/g, '\\$&');
