/**
 * Chooses the lanes of a sequence diagram, one for each process that takes part, and builds their headers, which show the initial state.
 */

import { formatAbbreviated } from '../../language/values/abbreviate.ts';
import { decodeJson, HIDDEN_FIELD } from '../../language/values/json.ts';
import type { StateJson } from '../../search/semantics/transition.ts';
import { actorFields, actorsOf, sharedFields } from '../../search/trace/annotations/actors.ts';
import { decodeProcess } from '../../search/trace/process-json.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { type DisplayStep, lanesOf } from '../display/display-steps.ts';
import { describeInitialState } from '../display/initial-state.ts';
import { isLost, messageLifetimes, missingMessages } from '../display/message-lifetimes.ts';
import { reasonTokens } from '../display/phrases.ts';
import { isShown } from '../display/shared-reads.ts';
import { describeSends, textsOf } from '../display/step-lines.ts';
import { describeTimers } from '../display/timers.ts';
import { CHANGE, LANE_NAME, NOTE } from './chart-style.ts';
import { type Paragraph, textWidth, wrapText } from './text.ts';

/** The name of the first lane, which has global transitions and shared fields. Diagrams without these omit it. */
function globalLaneName(trace: Trace): string {
  if (trace.processes.length > 0) return 'time and network';
  return lanesOf(trace).length === 0 ? 'state' : 'shared state';
}

/**
 * The lanes to draw, apart from that of a refinement's abstract system: the processes that take part or that the violation names, or all
 * processes in the explorer (`isInteractive`). A state-machine model whose actions belong to no process has a single lane.
 */
export function lanesToDraw(
  trace: Trace,
  steps: readonly DisplayStep[],
  isInteractive: boolean,
): readonly string[] {
  const { starts: varyingFields = [] } = trace;
  const [globalLane, all] = [globalLaneName(trace), lanesOf(trace)];
  if (all.length === 0) return [globalLane];
  const visibleSteps = steps.filter(({ isNoOp }) => !isNoOp);
  const active = new Set(
    visibleSteps.flatMap(({ lane = globalLane, received }) => [lane, received?.from]),
  );
  const lost = messageLifetimes(trace).filter(isLost);
  const missing = [...lost, ...missingMessages(trace)].flatMap(({ from, to }) => [from, to]);
  const mentioned = new Set([...varyingFields, ...reasonTokens(trace), ...missing]);
  const lanes = all.filter((name) => isInteractive || active.has(name) || mentioned.has(name));
  const hasGlobalLane =
    active.has(globalLane) ||
    varyingFields.some((field) => !all.includes(field)) ||
    steps.some(
      ({ shared, reads, sharedReads }) =>
        shared.length > 0 || reads !== undefined || sharedReads.some(isShown),
    );
  return [...(hasGlobalLane ? [globalLane] : []), ...(lanes.length === 0 ? all : lanes)];
}

/**
 * The header of each lane, including that of a refinement's abstract system: its name and its initial state.
 * @param usedWidths the width of the step labels in each lane
 */
export const laneHeaders = (
  trace: Trace,
  lanes: readonly string[],
  width: number,
  usedWidths: readonly number[],
): readonly (readonly [name: Paragraph, ...Paragraph[]])[] => [
  ...lanes.map(
    (name, index) =>
      [nameText(name), ...initialStateText(trace, name, width, usedWidths[index]!)] as const,
  ),
  ...(trace.abstract === undefined
    ? []
    : [[nameText(trace.abstract.system), ...fieldLines(trace.abstract.initial, width)] as const]),
];

const nameText = (name: string): Paragraph => wrapText(name, LANE_NAME, Infinity);

/** The initial state of a lane, and its initial messages that never arrive. */
function initialStateText(
  trace: Trace,
  lane: string,
  width: number,
  usedWidth: number,
): readonly Paragraph[] {
  if (lane === trace.adversary)
    return [wrapText('plays all traitors, and sees every signed message', NOTE, width)];
  const globalLane = globalLaneName(trace);
  if (trace.processes.length > 0) {
    const variations = describeInitialState(trace).filter(
      ({ process = globalLane }) => process === lane,
    );
    if (lane === globalLane)
      return variations.map(({ text }) => wrapText(`begins with ${text}`, CHANGE, width));
    const sends = messageLifetimes(trace).filter(({ start, from }) => start === 0 && from === lane);
    return [
      ...processStateText(trace, lane, Math.max(usedWidth, 0.7 * width)),
      ...variations.map(() => wrapText(SEVERAL_INITIAL, NOTE, width)),
      ...textsOf(describeSends(sends), 'send', 'rest').map((line) => wrapText(line, NOTE, width)),
    ];
  }
  const { initial, starts: varyingFields } = trace;
  // A task of async code begins with nothing but Holds's own bookkeeping.
  if (lane !== globalLane && Object.hasOwn(initial, HIDDEN_FIELD)) return [];
  const actors = actorsOf(trace);
  const fields =
    lane === globalLane ? sharedFields(initial, actors) : actorFields(initial, lane, actors);
  return [
    ...fieldLines(fields, width),
    ...(lane === globalLane && varyingFields !== undefined
      ? [wrapText(SEVERAL_INITIAL, NOTE, width)]
      : []),
  ];
}

/** A longer value of a final state is abbreviated. */
const MAX_FINAL_LENGTH = 150;

/** The state of each of some lanes after the last step, one field to a line. The lanes of time and of an adversary have none. */
export function finalStates(
  trace: Trace,
  lanes: readonly string[],
  width: number,
): readonly (readonly string[])[] {
  const state = { ...trace.initial };
  for (const { meanwhile, changed } of trace.steps) Object.assign(state, meanwhile, changed);
  const actors = actorsOf(trace);
  const linesOf = (fields: StateJson) =>
    fieldLines(fields, width, MAX_FINAL_LENGTH).flatMap(({ lines }) => lines);
  return lanes.map((lane) => {
    if (trace.processes.length === 0)
      return linesOf(
        actors.names.includes(lane)
          ? actorFields(state, lane, actors)
          : sharedFields(state, actors),
      );
    if (lane === trace.adversary || !trace.processes.includes(lane)) return [];
    const { status, local, timers, clock } = decodeProcess(state[lane]);
    const shape = decodeJson(local);
    return [
      ...(status ? [`(${status})`] : []),
      ...linesOf(shape.kind === 'record' ? shape.fields : { state: local }),
      ...linesOf(clock === null ? {} : { clock }),
      ...describeTimers(timers),
    ];
  });
}

const SEVERAL_INITIAL = 'one of several initial states';

/** The initial state of a process, with as many fields on a line as fit. */
function processStateText(
  { initial, initialDraws }: Trace,
  process: string,
  width: number,
): readonly Paragraph[] {
  const { local, timers } = decodeProcess(initial[process]);
  const shape = decodeJson(local);
  const entries =
    shape.kind === 'record'
      ? Object.entries(shape.fields).map(
          ([name, value]) => `${name} = ${formatAbbreviated(value, 60)}`,
        )
      : [formatAbbreviated(local, 90)];
  const lines: string[] = [];
  for (const entry of [...entries, ...describeTimers(timers, initialDraws?.[process])]) {
    const fits = lines.length > 0 && textWidth(`${lines.at(-1)}, ${entry}`, CHANGE) <= width;
    lines.push(fits ? `${lines.pop()}, ${entry}` : entry);
  }
  return lines.map((line) => wrapText(line, CHANGE, width));
}

/** Each field of an initial state, in about three lines. The fields of a record are listed one by one: `orders.settled = 0`. */
const fieldLines = (
  fields: StateJson,
  width: number,
  maxLength = Math.max(90, width / 2),
): readonly Paragraph[] =>
  Object.entries(fields)
    .flatMap(([name, json]) => {
      const shape = decodeJson(json);
      const entries = shape.kind === 'record' ? Object.entries(shape.fields) : [];
      return entries.length === 0
        ? [[name, json] as const]
        : entries.map(([entry, value]) => [`${name}.${entry}`, value] as const);
    })
    .map(([name, json]) =>
      wrapText(`${name} = ${formatAbbreviated(json, maxLength)}`, CHANGE, width),
    );
