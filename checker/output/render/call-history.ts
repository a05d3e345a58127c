/**
 * Draws the call history of a linearizability check beside a sequence diagram, to show which call cannot be linearized. In a saved call,
 * `place` is its rank in the linearization, `instead` is the correct result if it had another, and `'answered'` means that it returned.
 */

import { groupBy } from '../../language/collections.ts';
import type { CallJson } from '../../language/property/calls-json.ts';
import type { Trace } from '../../search/trace/trace.ts';
import {
  CHANGE,
  callStyle,
  GUIDE,
  LANE_HEADER,
  LANE_NAME,
  RANK,
  RANK_TEXT,
  TITLE,
  UNLINEARIZABLE,
} from './chart-style.ts';
import { type Box, boxAt, type Diagram, INSET, PADDING, type Polyline } from './diagram.ts';
import { heightOf, type Paragraph, textWidth, widthOfAll, wrapText } from './text.ts';

/** The coordinates of the sequence diagram, with which the calls are aligned. */
export interface Timeline {
  /** The upper edge and the height of the lane headers. */
  readonly top: number;
  readonly header: number;
  /** The y coordinate of the initial state, then of each step. */
  readonly steps: readonly number[];
  /** The edges of the diagram. */
  readonly right: number;
  readonly bottom: number;
}

/** Space between the diagram and the calls, and between the lanes of calls. */
const GAP = 26;
const MAX_TEXT_WIDTH = 150;

/** The size of the box that shows a call's position in the linearization, on the left side of its bar. */
const RANK_WIDTH = 20;
const RANK_HEIGHT = 16;

interface Lane {
  readonly client: string;
  readonly left: number;
  readonly width: number;
}

/**
 * Draws a lane for each client, and a bar for each call from its invocation to its completion. Numbers show a linearization, each at a
 * point where its call may have taken effect; a call that cannot be linearized is marked. Empty for a trace without a history.
 */
export function drawCalls(trace: Trace, timeline: Timeline): Diagram & { readonly right: number } {
  const { calls = [] } = trace.calls ?? {};
  const lanes = layOutLanes(calls, timeline.right);
  const points = linearizationPoints(trace, timeline);
  const bars = calls.map((call, index) => drawBar(call, index, laneOf(call, lanes), timeline));
  return {
    boxes: [
      ...lanes.map((lane, index) => drawHeader(lane, index, timeline)),
      ...bars,
      ...calls.flatMap((call, index) => drawRank(call, index, laneOf(call, lanes), points)),
    ],
    lines: calls.flatMap((call, index) => drawGuides(call, index, laneOf(call, lanes), timeline)),
    right: lanes.reduce((_, { left, width }) => left + width, timeline.right),
  };
}

function layOutLanes(calls: readonly CallJson[], start: number): readonly Lane[] {
  const lanes: Lane[] = [];
  let left = start + GAP;
  for (const [client, clientCalls] of groupBy(calls, (call) => call.client)) {
    const labels = clientCalls.map(barLabel);
    const inner = Math.max(...labels.map(widthOfAll)) + RANK_WIDTH;
    const width = Math.max(inner, textWidth(laneName(client), LANE_NAME)) + 2 * PADDING;
    lanes.push({ client, left, width });
    left += width + GAP / 2;
  }
  return lanes;
}

const laneName = (client: string): string => `calls of ${client}`;

const laneOf = ({ client }: CallJson, lanes: readonly Lane[]): Lane =>
  // There is a lane for the client of each call.
  lanes.find((lane) => lane.client === client)!;

function drawHeader({ client, left, width }: Lane, index: number, { top, header }: Timeline): Box {
  const text = [wrapText(laneName(client), LANE_NAME, width)];
  const rect = { left, top, width, height: header };
  return boxAt(`calls_${index + 1}`, rect, text, LANE_HEADER, 'centre');
}

/** The label of a bar: the call, and how it ended unless its response agrees with the linearization. */
function barLabel(call: CallJson): readonly Paragraph[] {
  const { text, end, instead: expected } = call;
  const title = wrapText(text, TITLE, MAX_TEXT_WIDTH);
  if (isUnlinearizable(call))
    return [title, wrapText('cannot be linearized', UNLINEARIZABLE, MAX_TEXT_WIDTH)];
  if (end === 'answered') return [title];
  const status = end === 'pending' ? 'no response' : interruptedText(call);
  return [
    title,
    wrapText(expected === undefined ? status : `${status}: ${expected}`, CHANGE, MAX_TEXT_WIDTH),
  ];
}

/** An interrupted call may take effect later, so its linearization point may be below its bar. */
const interruptedText = ({ place }: CallJson): string =>
  place === undefined ? 'interrupted' : `interrupted, ordered at ${place}`;

/** Whether a call returned, but is missing from the linearization or has a different result there. */
export const isUnlinearizable = ({ end, place, instead }: CallJson): boolean =>
  end === 'answered' && (place === undefined || instead !== undefined);

function drawBar(call: CallJson, index: number, { left, width }: Lane, timeline: Timeline): Box {
  const top = startOf(call, timeline);
  const height = endOf(call, timeline) - top;
  const text = barLabel(call);
  const label = heightOf(text) + INSET / 2 <= height ? text : text.slice(0, 1);
  const style = callStyle(isUnlinearizable(call) ? 'unlinearizable' : call.end);
  return boxAt(`call_${index + 1}`, { left, top, width, height }, label, style, 'centre');
}

/** Half the space between the bars of two successive calls. */
const BAR_MARGIN = 2;

const startOf = ({ from }: CallJson, { steps, bottom }: Timeline): number =>
  (steps[from] ?? bottom) + BAR_MARGIN;

const endOf = ({ to }: CallJson, { steps, bottom }: Timeline): number =>
  ((to === undefined ? undefined : steps[to]) ?? bottom) - BAR_MARGIN;

/** Lines from the diagram to a bar, at the steps that invoke and end the call. */
function drawGuides(
  call: CallJson,
  index: number,
  lane: Lane,
  timeline: Timeline,
): readonly Polyline[] {
  const ends = call.to === undefined ? [call.from] : [call.from, call.to];
  return ends.map((step, side) => ({
    name: `guide_${index + 1}_${side + 1}`,
    points: [timeline.right, lane.left].map((x) => ({
      x,
      y: timeline.steps[step] ?? timeline.bottom,
    })),
    ...GUIDE,
    arrow: false,
  }));
}

function drawRank(
  { place }: CallJson,
  index: number,
  { left }: Lane,
  points: ReadonlyMap<number, number>,
): readonly Box[] {
  if (place === undefined) return [];
  const top = points.get(place)! - RANK_HEIGHT / 2;
  const rect = { left, top, width: RANK_WIDTH, height: RANK_HEIGHT };
  const text = [wrapText(String(place), RANK_TEXT, RANK_WIDTH)];
  return [boxAt(`place_${index + 1}`, rect, text, RANK, 'centre')];
}

/**
 * The y coordinate of each linearization point, by position: after all earlier calls, and within the call's bar unless it was interrupted.
 * A sequentially consistent order has no such points, so the middle of each bar is used.
 */
function linearizationPoints(trace: Trace, timeline: Timeline): ReadonlyMap<number, number> {
  const { keeps: ordering, calls = [] } = trace.calls ?? {};
  const order = calls
    .flatMap((call) => (call.place === undefined ? [] : [{ call, place: call.place }]))
    .toSorted((a, b) => a.place - b.place);
  if (ordering === 'program')
    return new Map(
      order.map(({ call, place }) => [
        place,
        (startOf(call, timeline) + endOf(call, timeline)) / 2,
      ]),
    );
  // Each takes effect as soon as it and all before it have been invoked, so none does after its end.
  let latest = 0;
  const steps = order.map(({ call }) => {
    latest = Math.max(latest, call.from);
    return latest;
  });
  return new Map(
    order.map(({ place }, index) => {
      const step = steps[index]!;
      const ties = steps.filter((other) => other === step).length;
      const nth = index - steps.indexOf(step);
      const [start, end] = [timeline.steps[step] ?? 0, timeline.steps[step + 1] ?? timeline.bottom];
      return [place, start + ((nth + 1) * (end - start)) / (ties + 1)];
    }),
  );
}
