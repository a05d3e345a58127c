import { shapeOf, UNSHOWN } from '../../language/values/shape.ts';
import { shortened } from '../../language/values/shortened.ts';
import type { StateForm } from '../../search/semantics/transition.ts';
import { beginningsOf } from '../../search/trace/beginning.ts';
import { membersOf, ownFields, sharedFields } from '../../search/trace/members.ts';
import { lanesOf, type Scene } from '../../search/trace/story.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { wordsOfReason } from '../../search/trace/wording.ts';
import { ASIDE, CHANGE, LANE_NAME } from './chart-style.ts';
import { type Paragraph, paragraph } from './text.ts';

/** The first lane, for transitions of the whole system and for shared fields. Charts without these omit it. */
function wholeOf(trace: Trace): string {
  if (trace.processes.length > 0) return 'time and network';
  return lanesOf(trace).length === 0 ? 'state' : 'shared state';
}

/**
 * The names of the lanes, without that of an abstract system: the processes that take part, or that the reason names; all processes of a
 * run that may continue. A plain system in which no member acts has a single lane.
 */
export function lanesToDraw(
  trace: Trace,
  story: readonly Scene[],
  isLive: boolean,
): readonly string[] {
  const { starts = [] } = trace;
  const [whole, all] = [wholeOf(trace), lanesOf(trace)];
  if (all.length === 0) return [whole];
  const drawn = story.filter(({ isIdle }) => !isIdle);
  const taking = new Set(drawn.flatMap(({ lane = whole, received }) => [lane, received?.from]));
  const named = new Set([...starts, ...wordsOfReason(trace)]);
  const lanes = all.filter((name) => isLive || taking.has(name) || named.has(name));
  const hasWhole =
    taking.has(whole) ||
    starts.some((slot) => !all.includes(slot)) ||
    story.some(({ shared, reads }) => shared.length > 0 || reads !== undefined);
  return [...(hasWhole ? [whole] : []), ...(lanes.length === 0 ? all : lanes)];
}

/** The texts above the lanes, and above that of the abstract system of a refinement: a name, and how it begins. */
export const headersOf = (
  trace: Trace,
  lanes: readonly string[],
  width: number,
): readonly (readonly [name: Paragraph, ...Paragraph[]])[] => [
  ...lanes.map((name) => [nameText(name), ...beginning(trace, name, width)] as const),
  ...(trace.abstract === undefined
    ? []
    : [[nameText(trace.abstract.system), ...fieldTexts(trace.abstract.initial, width)] as const]),
];

const nameText = (name: string): Paragraph => paragraph(name, LANE_NAME, Infinity);

/** How a lane begins: always in a plain system; that of a process, if there are several initial states. */
function beginning(trace: Trace, lane: string, width: number): readonly Paragraph[] {
  const whole = wholeOf(trace);
  if (trace.processes.length > 0)
    return beginningsOf(trace)
      .filter(({ process = whole }) => process === lane)
      .map(({ text }) => paragraph(`begins with ${text}`, CHANGE, width));
  const { initial, starts } = trace;
  // A task of async code begins with nothing but Holds's own bookkeeping.
  if (lane !== whole && Object.hasOwn(initial, UNSHOWN)) return [];
  const members = membersOf(trace);
  const fields =
    lane === whole ? sharedFields(initial, members) : ownFields(initial, lane, members);
  return [
    ...fieldTexts(fields, width),
    ...(lane === whole && starts !== undefined
      ? [paragraph('one of several initial states', ASIDE, width)]
      : []),
  ];
}

/** Each field of an initial state, in about three lines. The fields of a record are listed one by one: `orders.settled = 0`. */
const fieldTexts = (fields: StateForm, width: number): readonly Paragraph[] =>
  Object.entries(fields)
    .flatMap(([name, form]) => {
      const shape = shapeOf(form);
      const parts = shape.is === 'record' ? Object.entries(shape.fields) : [];
      return parts.length === 0
        ? [[name, form] as const]
        : parts.map(([part, value]) => [`${name}.${part}`, value] as const);
    })
    .map(([name, form]) =>
      paragraph(`${name} = ${shortened(form, Math.max(90, width / 2))}`, CHANGE, width),
    );
