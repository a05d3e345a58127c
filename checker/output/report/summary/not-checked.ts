/** Formats the lines above a verdict that say what it does not cover. */

import { FAULT_TABLE } from '../../../language/spec/fault-table.ts';
import { isFaultName } from '../../../language/spec/faults.ts';
import { escapeInvisible } from '../../../language/values/escape.ts';
import { shellQuote } from '../command-line.ts';
import { pluralise } from '../numbers.ts';
import type { CheckReport } from '../outcome.ts';
import { checkedOnlyElsewhere } from '../scopes-section.ts';
import { FAULT_SETTINGS } from './fault-settings.ts';
import { paragraph } from './list-lines.ts';

/**
 * A brief report describes faults in words, and a detailed one gives their names for `--set`.
 * @param skipped the other parts of the spec that only `--all` would check
 * @param hasMarks whether the checklist marks a property with `*`
 */
export function notCheckedLines(
  report: CheckReport,
  skipped: readonly string[],
  hasMarks: boolean,
): readonly string[] {
  const { result, untried, omittedScopes = [], violates, wideningOption, isBrief } = report;
  const {
    faults = [],
    inDeepScopes = [],
    forSomeProperties = [],
    command,
    failing,
  } = untried ?? {};
  const named = (fault: string) => (isBrief ? nounOf(fault) : fault);
  // A variant must fail without the deep scopes.
  const deep = violates === undefined && result.outcome !== 'violated' ? omittedScopes.length : 0;
  const withAll = [
    ...inDeepScopes.map(named),
    ...(deep > 0 ? [pluralise(deep, 'slow scope')] : []),
    ...skipped,
  ];
  const groups = [
    faults
      .filter((fault) => !inDeepScopes.includes(fault) && fault !== failing?.fault)
      .map(named)
      .join(', '),
    result.outcome === 'holds' && wideningOption && `larger sizes (${wideningOption})`,
  ];
  const advice = failing
    ? `Known not to survive ${nounOf(failing.fault)}: --variant ${shellQuote(failing.variant)}`
    : command && `To add a fault: ${command}`;
  const omissions = [
    sentence('Not checked:', groups.filter(Boolean).join('; ')),
    sentence('Only --all checks:', withAll.join(', ')),
  ];
  const partial =
    result.outcome === 'violated'
      ? ''
      : partlyChecked(report, forSomeProperties.map(named), hasMarks);
  return [
    ...[partial, omissions.join(' ').trim()].flatMap((text) => (text ? paragraph(text) : [])),
    // Not wrapped, so that it can be copied.
    ...(advice ? [`  ${escapeInvisible(advice)}`] : []),
  ];
}

/** The table of faults lacks `delay`, which only async code has, and counts `late` in ticks. */
const NOUNS = new Map([
  ['delay', 'late responses'],
  ['late', 'late messages'],
]);

const nounOf = (fault: string): string =>
  NOUNS.get(fault) ??
  FAULT_SETTINGS.get(fault)?.noun ??
  (isFaultName(fault) ? FAULT_TABLE[fault].nouns[1] : fault);

/** The faults that were tried only in scopes with `network: 'any'`, which skip some properties. */
function partlyChecked(
  { result, isBrief }: CheckReport,
  faults: readonly string[],
  hasMarks: boolean,
): string {
  const names = checkedOnlyElsewhere(result).map((name) => `"${name}"`);
  if (names.length === 0) return sentence('Not checked for some properties:', faults.join(', '));
  const subject = isBrief
    ? `${pluralise(names.length, 'property', 'properties')} (${hasMarks ? 'marked * if' : 'not'} named above)`
    : names.join(', ');
  const separator = names.length > 1 ? '; for some of them, also ' : ', ';
  return sentence(
    `Not checked for ${subject}:`,
    ['unlimited faults', faults.join(', ')].filter(Boolean).join(separator),
  );
}

const sentence = (start: string, list: string): string => list && `${start} ${list}.`;
