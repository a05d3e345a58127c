/** Assembles the text report that `check` prints, and the lines that name the files that it saved. */

import { escapeInvisible } from '../../language/values/escape.ts';
import { circumstances } from './circumstances.ts';
import { checklist, coverage, cuts, figures, properties, rules } from './details.ts';
import { diagnosticLines } from './diagnostics.ts';
import { folded, hanging, section, WIDTH, wrap } from './layout.ts';
import { type CheckReport, expectationOf } from './outcome.ts';
import type { Paint } from './paint.ts';
import { scopes } from './scopes-section.ts';
import { asymmetry, searchNotes } from './search-notes.ts';
import { stateParts, whereItStopped } from './state-parts-section.ts';
import { colourOf, meaningOf, remarks, verdictOf, WORDS, withWarnings } from './verdict.ts';

/** A file that was written, or could not be written for the reason in `failure`. */
export interface SavedFile {
  readonly path: string;
  readonly failure?: string;
}

/** The contents of a text report besides the result. */
export interface Shown {
  /** The formatted counterexamples, or a witness. */
  readonly traces?: readonly string[];
  /** Why the only counterexample violates its property, unless the formatted trace already ends with that. */
  readonly cause?: string;
  /** Whether to list every scope, witness, rule, transition and figure. */
  readonly isDetailed?: boolean;
}

/**
 * Formats a check for `--format text`. The verdict comes last, after the conditions and the counterexample, because a terminal shows the
 * end of the output. Anything that qualifies the verdict is always included; long lists need `isDetailed`.
 */
export function terminalReport(
  answer: CheckReport,
  paint: Paint,
  { traces = [], cause, isDetailed = false }: Shown = {},
): string {
  const { result } = answer;
  return [
    '',
    ...title(answer, paint),
    '',
    ...circumstances(answer, isDetailed),
    ...section('Scopes', isDetailed || !result.complete ? scopes(result, isDetailed) : [], paint),
    ...(isDetailed ? details(answer, paint) : above(checklist(answer, paint))),
    ...section('Where the search stopped', whereItStopped(result), paint),
    ...section('Largest parts of the state', stateParts(result), paint),
    ...section('Asymmetry', asymmetry(result), paint),
    ...above([...diagnosticLines(result, paint, isDetailed), ...searchNotes(result)]),
    ...traces.flatMap((trace) => ['', ...folded(trace)]),
    '',
    headline(answer, paint),
    '',
    ...meaningOf(answer, traces.length > 0).flatMap((text, at) => [
      ...hanging('  ', text.replaceAll('\n', ' ')),
      ...(at === 0 && cause ? folded(cause.replaceAll(/^(?=.)/gm, '  ')) : []),
    ]),
    '',
    '',
  ].join('\n');
}

/** The name of the spec, and what it checks. */
const title = ({ result: { spec }, about }: CheckReport, paint: Paint): readonly string[] =>
  wrap(about ? `${spec}: ${about}` : spec, WIDTH).map((line) => paint.bold(line));

const details = (answer: CheckReport, paint: Paint): readonly string[] => [
  ...section('Properties', properties(answer, paint), paint),
  ...section('Rules', rules(answer.result), paint),
  ...section('Transitions taken', coverage(answer.result), paint),
  ...section('Transitions pruned by bounds', cuts(answer.result), paint),
  ...section('Search', figures(answer.result), paint),
];

/** Puts an empty line before the lines, if there are any. */
const above = (lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : ['', ...lines];

function headline(answer: CheckReport, paint: Paint): string {
  const { spec, variant } = answer.result;
  const verdict = verdictOf(answer);
  const name = variant === undefined ? spec : `${spec}, variant ${variant}`;
  const notes = remarks(answer).join(', ');
  const noted =
    notes === ''
      ? ''
      : `  ${expectationOf(answer) === 'as expected' ? paint.green(notes) : paint.bold(paint.red(notes))}`;
  const title = [
    paint.bold(escapeInvisible(name)),
    ...withWarnings(answer).map((text) => paint.bold(paint.yellow(text))),
  ];
  return `  ${paint.bold(colourOf(verdict, paint)(WORDS[verdict]))}  ${title.join(', ')}${noted}`;
}

/** The lines about written files. */
export const savedFiles = (files: readonly SavedFile[], paint: Paint): string =>
  [
    ...files.map(({ path, failure }) =>
      failure === undefined
        ? escapeInvisible(`  written  ${path}`)
        : notWritten(path, failure, paint),
    ),
    '',
    '',
  ].join('\n');

const notWritten = (path: string, failure: string, paint: Paint): string =>
  paint.red(escapeInvisible(`  not written  ${path}: ${failure}`));

/**
 * The last lines of a report with a trace: the path of its diagram, and the commands that open it.
 * @param path the path of the files, without an extension
 */
export function savedTrace(
  path: string,
  files: readonly SavedFile[],
  paint: Paint,
  canExplore = true,
): string {
  const isThere = (ending: string) =>
    files.some((one) => one.path === `${path}.${ending}` && one.failure === undefined);
  return [
    ...files.flatMap(({ path, failure }) =>
      failure === undefined ? [] : notWritten(path, failure, paint),
    ),
    ...(isThere('svg') ? [escapeInvisible(`  diagram  ${path}.svg`)] : []),
    ...(isThere('json')
      ? ['replay ', ...(canExplore ? ['explore'] : [])].map((command) =>
          escapeInvisible(`  ${command}  npm run ${command.trim()} ${path}.json`),
        )
      : []),
    '',
    '',
  ].join('\n');
}
