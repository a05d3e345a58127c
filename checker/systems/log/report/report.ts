/**
 * The terminal report of trace validation (`holds log`): the verdict, the first mismatch, statistics, the properties, and what the log
 * never exercised.
 */

import { joinNames } from '../../../language/values/format.ts';
import type { Colours } from '../../../output/report/colours.ts';
import { clip, hanging, section } from '../../../output/report/layout.ts';
import { count, counted } from '../../../output/report/numbers.ts';
import { actionNames } from '../../../search/semantics/action-names.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { ENVIRONMENT_TRANSITIONS } from '../../../search/semantics/transition-text.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import type { Compared } from '../../log/compare.ts';
import type { Difference, Explanation } from '../../log/explain.ts';
import { leftOutOf, pastOf } from '../../log/past.ts';
import { comparison, LONGEST, TITLES } from './difference.ts';
import { score } from './score.ts';

/** The steps that led to the first mismatching line, with the fields that differ; undefined if all lines match. */
export function differenceTrace(compared: Compared): Trace | undefined {
  const [first] = compared.explanation.differences;
  if (first === undefined) return undefined;
  const { possible, line } = first;
  const leftOut = leftOutOf(first);
  const silent = missingSenders(compared);
  const lines = [
    ...(silent === undefined ? [] : [`${silent[0]!.toUpperCase()}${silent.slice(1)}.`]),
    ...comparison(first),
    ...(possible.length === 0 ? [] : [`Actions possible in this state: ${possible.join(', ')}.`]),
    ...(leftOut === 0 ? [] : [`${counted(leftOut, 'step')} omitted from the trace.`]),
  ];
  return pastOf(compared, first, [`${compared.source.placeOf(line)}:`, ...lines].join('\n'));
}

/** A note that some processes have no lines, if the first difference is a message that one of them may have sent. */
function missingSenders({ explanation }: Compared): string | undefined {
  const { differences, silent } = explanation;
  return differences[0]?.part === 'unsent' && silent.length > 0
    ? `the log has no lines from ${joinNames(silent)}`
    : undefined;
}

/** @param traceText the formatted steps that led to the first difference */
export function logReport(compared: Compared, paint: Colours, past?: string): string {
  const { explanation, protocol, source, configuration } = compared;
  const [first] = explanation.differences;
  const titled = ({ line, at, part }: Difference) =>
    `${source.placeOf(line)}: ${protocol.processes[at]!.id} ${TITLES[part]}`;
  const isViolated = violated(compared).length > 0;
  const silent = missingSenders(compared);
  const headline =
    first !== undefined
      ? `  ${paint.bold(paint.red('DIFFERS'))}  ${paint.bold(silent ?? titled(first))}`
      : `  ${paint.bold(isViolated ? paint.red('VIOLATED') : paint.green('EXPLAINED'))}  ${paint.bold(`the log matches ${configuration.spec}`)}`;
  return [
    '',
    headline,
    ...(first === undefined || silent === undefined ? [] : [`  ${titled(first)}`]),
    ...(first === undefined ? [] : [`    ${clip(JSON.stringify(first.text) ?? '', LONGEST)}`]),
    ...(past === undefined ? [] : ['', past.trimEnd()]),
    '',
    ...[figures(explanation), ...source.notes].flatMap((text) => hanging('  ', text)),
    ...score(compared, paint),
    ...section(
      `Properties, checked in ${statesJudged(compared)} of the log`,
      properties(compared, paint),
      paint,
    ),
    // After a difference, they may be in the lines that were not compared.
    ...(first === undefined
      ? section('Not in this log', hanging('  ', missing(compared).join(', ')), paint)
      : []),
    '',
    '',
  ].join('\n');
}

function figures(explanation: Explanation): string {
  const { lines, explained, skipped, left, isUnclear, lost } = explanation;
  const parts = [
    `${count(explained)} of ${counted(lines, 'line')} matched`,
    ...(skipped > 0 ? [`${count(skipped)} skipped`] : []),
    ...(lost > 0 ? [`${counted(lost, 'message')} never received`] : []),
    ...(left > 0 ? [`${count(left)} not compared`] : []),
  ];
  const doubt = isUnclear
    ? ' The log matches several model states at once, so a bug may go unnoticed, and properties are checked only up to that point.'
    : '';
  const unknown =
    left > 0
      ? ' After a mismatch, the state of the process is unknown. To keep comparing, add a resume function to the mapping.'
      : '';
  return `${parts.join(', ')}.${unknown}${doubt}`;
}

/** Whether every line matches, and no property is violated. */
export const isRun = (compared: Compared): boolean =>
  compared.explanation.differences.length === 0 && violated(compared).length === 0;

/** The properties that are violated in a state of the matching execution. */
const violated = ({ configuration, judged }: Compared): readonly string[] =>
  configuration.properties.flatMap(({ name, kind }) => {
    const found = judged.findings.get(name);
    return !isWitness(kind) && found !== undefined && 'line' in found ? [name] : [];
  });

function properties(
  { configuration, judged, source }: Compared,
  paint: Colours,
): readonly string[] {
  const { findings } = judged;
  return configuration.properties.flatMap(({ name, kind }) => {
    const found = findings.get(name);
    if (found !== undefined && 'unchecked' in found)
      return [`  ? unchecked   ${name}: ${found.unchecked}`];
    if (isWitness(kind))
      return found === undefined ? [] : [`  ${paint.green('✓ reached')}     ${name}`];
    return found === undefined
      ? [`  ${paint.green('✓ holds')}       ${name}`]
      : [
          `  ${paint.red('✗ violated')}    ${name}`,
          ...`${source.placeOf(found.line)}: ${found.reason}`
            .split('\n')
            .flatMap((line) => hanging('      ', line)),
        ];
  });
}

const statesJudged = ({ judged: { judged, changes } }: Compared): string =>
  judged === changes ? 'every state' : `the first ${count(judged)} of ${count(changes)} states`;

/** The witnesses, actions, messages, faults and state fields of the spec that never occur in the log. */
export function missing({ configuration, judged, explanation }: Compared): readonly string[] {
  const seen = (name: string) => judged.seen.has(name) || (name === 'loss' && explanation.lost > 0);
  const witnesses = configuration.properties.flatMap(({ name, kind }) =>
    isWitness(kind) && !judged.findings.has(name) && judged.judged === judged.changes
      ? [`"${name}"`]
      : [],
  );
  return [
    ...actionNames(configuration).filter((name) => !seen(name) && isLogged(name)),
    ...witnesses,
    ...explanation.silent.map((name) => `lines from ${name}`),
    ...explanation.neverShown,
  ];
}

/** Whether a log can reveal a transition. Of the environment's transitions, it reveals only some faults. */
const isLogged = (name: string): boolean =>
  !ENVIRONMENT_TRANSITIONS.has(name) || ['loss', 'crash', 'restart'].includes(name);
