/** Formats the report of `--sweep`, which checks a spec with every combination of some settings. */

import { addTo } from '../../language/collections.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { warningsOf } from '../../search/engine/diagnostic.ts';
import type { Colours } from '../text/colours.ts';
import { table, wrapAfter } from '../text/layout.ts';
import { count } from '../text/numbers.ts';
import { type CheckError, isCheckError } from './check-error.ts';
import { diagnosticText } from './diagnostics.ts';
import { type CheckReport, failureToShow, selectionNotes, unitOf } from './outcome.ts';
import { colourOf, VERDICT_LABELS, verdictOf, warningCountText } from './verdict.ts';

/** The result of a check with one combination of settings, or why the model cannot be checked with them. */
export interface SweepRow {
  /** The values of the settings that the sweep varies. */
  readonly combination: SpecSettings;
  readonly report: CheckReport | CheckError;
}

/** A line for each combination: its values, the outcome, the number of states, and the steps of the counterexample. */
export function sweepTable(subject: string, rows: readonly SweepRow[], ansi: Colours): string {
  const [first] = rows;
  if (first === undefined) return '';
  const heading = [
    ...Object.keys(first.combination),
    'outcome',
    `${isCheckError(first.report) ? 'state' : unitOf(first.report.result)}s`,
    'steps',
  ];
  const cells = rows.map(({ combination, report }) => [
    ...Object.values(combination).map(String),
    ...resultCells(report),
  ]);
  const [top, ...others] = table([heading, ...cells], [...heading.keys()]);
  const lines = rows.map(({ report }, index) => {
    const text = wrapAfter(`  ${others[index]}  `, noteText(report)).join('\n').trimEnd();
    const [outcome] = resultCells(report);
    const colour = isCheckError(report) ? ansi.red : colourOf(verdictOf(report), ansi);
    return text.replace(outcome, colour);
  });
  const title = `  ${ansi.bold(escapeInvisible(subject))}`;
  const notes = new Set(
    rows.flatMap(({ report }) => (isCheckError(report) ? [] : selectionNotes(report))),
  );
  const footer = [...warningNotes(rows), ...notes].flatMap((note) => [
    '',
    ...wrapAfter('  ', note),
  ]);
  return ['', title, '', `  ${top}`, ...lines, ...footer, '', ''].join('\n');
}

/** Each distinct warning once, with the combinations that have it. */
function warningNotes(rows: readonly SweepRow[]): readonly string[] {
  const combinations = new Map<string, string[]>();
  for (const { combination, report } of rows) {
    const settings = Object.entries(combination).map((setting) => setting.join('='));
    for (const warning of isCheckError(report) ? [] : warningsOf(report.result))
      addTo(combinations, diagnosticText(warning), settings.join());
  }
  return Array.from(combinations, ([text, all]) => `Warning with ${all.join('; ')}: ${text}`);
}

const resultCells = (report: CheckReport | CheckError): readonly [string, string, string] =>
  isCheckError(report)
    ? ['not checked', '', '']
    : [
        verdictOf(report),
        count(report.result.states),
        String(failureToShow(report)?.path?.steps.length ?? ''),
      ];

/** The property that failed, why there is no result, or the number of warnings. */
function noteText(report: CheckReport | CheckError): string {
  if (isCheckError(report)) return report.message.replaceAll(/\s+/g, ' ');
  const property = failureToShow(report);
  const blocked = (report.result.scopes ?? [report.result]).flatMap(({ scope, blocked }) =>
    blocked ? `${scope === undefined ? '' : `'${scope}' is `}blocked by ${blocked.bound}` : [],
  );
  if (blocked.length > 0 && property?.status !== 'violated') return blocked.join(', ');
  if (property === undefined) return warningCountText(report).join();
  return `"${property.name}"${property.status === 'unreachable' ? ' is unreachable' : ''}`;
}

/** The table for `--format json`. */
export const jsonSweep = ({ spec, variant }: Selection, rows: readonly SweepRow[]): object => ({
  spec,
  variant: variant ?? null,
  combinations: rows.map(({ combination, report }) => {
    if (isCheckError(report))
      return { settings: combination, ...NOT_CHECKED, error: report.message };
    const { outcome, complete, states, diagnostics = [] } = report.result;
    const property = failureToShow(report);
    return {
      settings: combination,
      verdict: VERDICT_LABELS[verdictOf(report)],
      outcome,
      complete,
      states,
      steps: property?.path?.steps.length ?? null,
      property: property?.name ?? null,
      diagnostics,
      ...(report.result.selectedProperties && { uncheckedProperties: report.uncheckedProperties }),
    };
  }),
});

/** The fields of every combination, for one that cannot be checked. */
const NOT_CHECKED = {
  verdict: 'NOT CHECKED',
  outcome: 'inconclusive',
  complete: false,
  states: 0,
  steps: null,
  property: null,
  diagnostics: [],
} as const;
