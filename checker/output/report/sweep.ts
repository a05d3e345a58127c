/** Formats the report of `--sweep`, which checks a spec with every combination of some settings. */

import type { Selection } from '../../language/spec/selection.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { type CheckError, isFault } from './check-error.ts';
import { count } from './figures.ts';
import { hanging, table } from './layout.ts';
import { type CheckReport, failureToShow, unitOf } from './outcome.ts';
import type { Paint } from './paint.ts';
import { colourOf, verdictOf } from './verdict.ts';

/** The result of a check with one combination of settings, or why the model cannot be checked with them. */
export interface SweepRow {
  /** The values of the settings that the sweep varies. */
  readonly combination: SpecSettings;
  readonly answer: CheckReport | CheckError;
}

/** A line for each combination: its values, the outcome, the number of states, and the steps of the counterexample. */
export function sweepTable(subject: string, rows: readonly SweepRow[], paint: Paint): string {
  const [first] = rows;
  if (first === undefined) return '';
  const heading = [
    ...Object.keys(first.combination),
    'outcome',
    `${isFault(first.answer) ? 'state' : unitOf(first.answer.result)}s`,
    'steps',
  ];
  const cells = rows.map(({ combination, answer }) => [
    ...Object.values(combination).map(String),
    ...resultCells(answer),
  ]);
  const [top, ...others] = table([heading, ...cells], [...heading.keys()]);
  const lines = rows.map(({ answer }, at) => {
    const text = hanging(`  ${others[at]}  `, noteOn(answer)).join('\n').trimEnd();
    const [outcome] = resultCells(answer);
    const colour = isFault(answer) ? paint.red : colourOf(verdictOf(answer), paint);
    return text.replace(outcome, colour);
  });
  const title = `  ${paint.bold(escapeInvisible(subject))}`;
  return ['', title, '', `  ${top}`, ...lines, '', ''].join('\n');
}

const resultCells = (answer: CheckReport | CheckError): readonly [string, string, string] =>
  isFault(answer)
    ? ['not checked', '', '']
    : [
        verdictOf(answer),
        count(answer.result.states),
        String(failureToShow(answer)?.path?.steps.length ?? ''),
      ];

/** The property that failed, or why there is no result; empty if everything holds. */
const noteOn = (answer: CheckReport | CheckError): string =>
  isFault(answer) ? answer.message.replaceAll(/\s+/g, ' ') : failureOf(answer);

/** The property that failed; empty if none did. */
function failureOf(answer: CheckReport): string {
  const property = failureToShow(answer);
  if (property === undefined) return '';
  return `"${property.name}"${property.status === 'unreachable' ? ' is unreachable' : ''}`;
}

/** The table for `--format json`. */
export const jsonSweep = ({ spec, variant }: Selection, rows: readonly SweepRow[]): object => ({
  spec,
  variant: variant ?? null,
  combinations: rows.map(({ combination, answer }) => {
    if (isFault(answer)) return { settings: combination, ...NOT_CHECKED, error: answer.message };
    const { outcome, complete, states } = answer.result;
    const property = failureToShow(answer);
    return {
      settings: combination,
      outcome,
      complete,
      states,
      steps: property?.path?.steps.length ?? null,
      property: property?.name ?? null,
    };
  }),
});

/** The fields of every combination, for one that cannot be checked. */
const NOT_CHECKED = {
  outcome: 'inconclusive',
  complete: false,
  states: 0,
  steps: null,
  property: null,
} as const;
