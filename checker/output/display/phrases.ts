/** The phrases about a trace that the text report and the diagrams share: its length, its cycle, its fairness and its messages. */

import { truncate } from '../../language/values/abbreviate.ts';
import { formatJson, joinNames } from '../../language/values/format.ts';
import {
  type DecodedJson,
  decodeJson,
  isHiddenField,
  type Json,
} from '../../language/values/json.ts';
import type { MessageJson } from '../../search/semantics/transition.ts';
import { formatMessage } from '../../search/semantics/transition-text.ts';
import { decodeProcess } from '../../search/trace/process-json.ts';
import { isCapped, reasonSummary, type Trace, type TraceStep } from '../../search/trace/trace.ts';

/** The tokens of a trace's reason, which may name processes, fields and values. */
export const reasonTokens = ({ property }: Trace): ReadonlySet<string> =>
  new Set(reasonSummary(property.reason).split(/[^\w-]+/));

/** The length of an execution: `5 steps`; of an infinite execution `5 steps, then 4 steps forever` or `5 steps, then stops`. */
export function describeLength(steps: number, loop: number | undefined): string {
  if (loop === undefined) return formatStepCount(steps);
  return loop === steps
    ? `${formatStepCount(steps)}, then stops`
    : `${loop === 0 ? '' : `${formatStepCount(loop)}, then `}${formatStepCount(steps - loop)} forever`;
}

const formatStepCount = (steps: number): string => `${steps} ${steps === 1 ? 'step' : 'steps'}`;

/** How an infinite execution continues after its last step; undefined for a finite one. */
export function describeEnding({ steps, loop, rises: shifts, widens }: Trace): string | undefined {
  if (loop === undefined) return undefined;
  if (loop === steps.length) return 'may stay in this state forever';
  const loopNote = `back to ${loop === 0 ? 'the initial state' : `the state after step ${loop}`}`;
  return `${loopNote}${describeShifts(shifts, widens)}, forever`;
}

/** The families of rising numbers that are higher after each cycle: `, with every term 1 higher`. */
const describeShifts = (shifts: Trace['rises'] = {}, widens: Trace['widens'] = []): string =>
  Object.entries(shifts)
    .map(
      ([family, by], index) =>
        `${index === 0 ? ', with' : ' and'} ${widens.includes(family) ? 'the latest' : 'every'} ${family} ${by} higher`,
    )
    .concat(widens.length > 0 ? ' and older ones further behind' : [])
    .join('');

/** The processes that are down in the last state. */
export function downAtEnd({ initial, steps, processes }: Trace): readonly string[] {
  const end = { ...initial };
  for (const { changed } of steps) Object.assign(end, changed);
  return processes.filter((name) => decodeProcess(end[name]).status === 'down');
}

/** Why an infinite execution is fair, in a sentence; undefined for other traces. */
export function describeFairness(trace: Trace): string | undefined {
  const { fairness } = trace;
  if (fairness === undefined) return undefined;
  const down = downAtEnd(trace);
  const downNote =
    down.length === 0 ? '' : `${joinNames(down)} ${down.length === 1 ? 'stays' : 'stay'} down. `;
  return fairness.length === 0
    ? `${downNote}Fairness requires no further step.${describeOtherDraws(trace)}`
    : `${downNote}The execution is fair: ${fairness.join('; ')}.${describeOtherDraws(trace)}`;
}

function describeOtherDraws(trace: Trace): string {
  if (isCapped(trace))
    return ' The search found that luck cannot help, but no replay has confirmed that: the other draws are too many, so only this cycle is replayed and saved.';
  const { otherDraws } = trace;
  return otherDraws
    ? ` Luck cannot help: the other draws lead back to this cycle too. The saved trace covers them in a further ${formatStepCount(otherDraws.length)}.`
    : '';
}

/**
 * The names of the rules that return a wrong result in a step (`overruled`), without their arguments. In a crash, `overruled` names fields
 * instead.
 */
export const brokenRules = ({
  transition,
  overruled = [],
  interrupted,
}: TraceStep): readonly string[] =>
  (transition.kind === 'crash' ? (interrupted?.overruled ?? []) : overruled).map(({ rule }) =>
    rule.replace(/\(.*/s, ''),
  );

/** The fields of a message besides its kind, with only the beginning of long ones. */
export const briefFields = ({ kind: _, ...fields }: MessageJson): string =>
  Object.entries(fields)
    .filter(([name]) => !isHiddenField(name))
    .map(([name, value]) => {
      const text = formatJson(value);
      return `${name} ${text.length <= MAX_FIELD_LENGTH ? text : beginningOf(value, BEGINNING_LENGTH)}`;
    })
    .join(', ');

const MAX_FIELD_LENGTH = 50;
const BEGINNING_LENGTH = 24;

/** A value with as many of its first parts as fit into about `width` characters, and at least one: `{version 7, …}`. */
function beginningOf(json: Json, width: number): string {
  const [whole, shape] = [formatJson(json), decodeJson(json)];
  if (whole.length <= width) return whole;
  if (shape.kind === 'scalar') return truncate(whole, Math.max(width, MIN_SCALAR_LENGTH));
  const parts = labelledParts(shape);
  const shown: string[] = [];
  for (const [label, part] of parts) {
    const room = width - [...shown, label, '…'].join(', ').length;
    if (shown.length > 0 && formatJson(part).length > room) break;
    shown.push(label + beginningOf(part, room));
  }
  const text = [...shown, ...(shown.length < parts.length ? ['…'] : [])].join(', ');
  return shape.kind === 'list' ? `[${text}]` : `{${text}}`;
}

const MIN_SCALAR_LENGTH = 12;

function labelledParts(
  shape: Exclude<DecodedJson, { kind: 'scalar' }>,
): readonly (readonly [label: string, part: Json])[] {
  if (shape.kind === 'record')
    return Object.entries(shape.fields).map(([name, part]) => [`${name} `, part]);
  if (shape.kind === 'map')
    return shape.entries.map(([key, part]) => [`${formatJson(key)}: `, part]);
  return shape.items.map((part) => ['', part]);
}

/** A message in a line, with only the beginning of long fields. */
export const briefMessage = (message: MessageJson): string =>
  formatMessage(message, briefFields(message));
