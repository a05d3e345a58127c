/** Draws the call history of a linearizability check beside a sequence diagram, to show which call cannot be linearized. */

import type { CallForm } from '../../language/property/calls-form.ts';
import type { Trace } from '../../search/trace/trace.ts';
import {
  CHANGE,
  callLook,
  FITS_NOWHERE,
  GUIDE,
  LANE_HEADER,
  LANE_NAME,
  PLACE,
  PLACE_NAME,
  TITLE,
} from './chart-style.ts';
import { type Box, boxAt, INSET, type Line, PADDING, type Picture } from './picture.ts';
import { heightOf, type Paragraph, paragraph, widthOf, widthOfAll } from './text.ts';

/** The coordinates of the sequence diagram, with which the calls are aligned. */
export interface Times {
  /** The upper edge and the height of the lane headers. */
  readonly top: number;
  readonly header: number;
  /** The y coordinate of the initial state, then of each step. */
  readonly steps: readonly number[];
  /** The edges of the chart. */
  readonly right: number;
  readonly bottom: number;
}

/** Space between the chart and the calls, and between the lanes of calls. */
const GAP = 26;
const WIDEST = 150;

/** The size of the box that shows a call's position in the linearization, on the left side of its bar. */
const PLACE_WIDTH = 20;
const PLACE_HEIGHT = 16;

interface Lane {
  readonly client: string;
  readonly left: number;
  readonly width: number;
}

/**
 * Draws a lane for each client, and a bar for each call from its invocation to its completion. Numbers show a linearization, each at a
 * point where its call may have taken effect; a call that cannot be linearized is marked. Empty for a trace without a history.
 */
export function callsColumn(trace: Trace, times: Times): Picture & { readonly right: number } {
  const { calls = [] } = trace.calls ?? {};
  const lanes = lanesOf(calls, times.right);
  const moments = momentsOf(trace, times);
  const bars = calls.map((call, index) => barOf(call, index, laneOf(call, lanes), times));
  return {
    boxes: [
      ...lanes.map((lane, index) => headerOf(lane, index, times)),
      ...bars,
      ...calls.flatMap((call, index) => placeOf(call, index, laneOf(call, lanes), moments)),
    ],
    lines: calls.flatMap((call, index) => guidesOf(call, index, laneOf(call, lanes), times)),
    right: lanes.reduce((_, { left, width }) => left + width, times.right),
  };
}

function lanesOf(calls: readonly CallForm[], start: number): readonly Lane[] {
  const lanes: Lane[] = [];
  let left = start + GAP;
  for (const client of new Set(calls.map((call) => call.client))) {
    const texts = calls.filter((call) => call.client === client).map(textOf);
    const inner = Math.max(...texts.map(widthOfAll)) + PLACE_WIDTH;
    const width = Math.max(inner, widthOf(nameOf(client), LANE_NAME)) + 2 * PADDING;
    lanes.push({ client, left, width });
    left += width + GAP / 2;
  }
  return lanes;
}

const nameOf = (client: string): string => `calls of ${client}`;

const laneOf = ({ client }: CallForm, lanes: readonly Lane[]): Lane =>
  // There is a lane for the client of each call.
  lanes.find((lane) => lane.client === client)!;

function headerOf({ client, left, width }: Lane, index: number, { top, header }: Times): Box {
  const text = [paragraph(nameOf(client), LANE_NAME, width)];
  const place = { left, top, width, height: header };
  return boxAt(`calls_${index + 1}`, place, text, LANE_HEADER, 'centre');
}

/** The label of a bar: the call, and how it ended unless its response agrees with the linearization. */
function textOf(call: CallForm): readonly Paragraph[] {
  const { text, end, instead } = call;
  const title = paragraph(text, TITLE, WIDEST);
  if (fitsNowhere(call)) return [title, paragraph('cannot be linearized', FITS_NOWHERE, WIDEST)];
  if (end === 'answered') return [title];
  const ending = end === 'pending' ? 'no response' : cutOff(call);
  return [
    title,
    paragraph(instead === undefined ? ending : `${ending}: ${instead}`, CHANGE, WIDEST),
  ];
}

/** An interrupted call may take effect later, so its linearization point may be below its bar. */
const cutOff = ({ place }: CallForm): string =>
  place === undefined ? 'interrupted' : `interrupted, ordered at ${place}`;

/** Whether a call returned, but is missing from the linearization or has a different result there. */
export const fitsNowhere = ({ end, place, instead }: CallForm): boolean =>
  end === 'answered' && (place === undefined || instead !== undefined);

function barOf(call: CallForm, index: number, { left, width }: Lane, times: Times): Box {
  const top = startOf(call, times);
  const height = endOf(call, times) - top;
  const text = textOf(call);
  const fitting = heightOf(text) + INSET / 2 <= height ? text : text.slice(0, 1);
  const look = callLook(fitsNowhere(call) ? 'unlinearizable' : call.end);
  return boxAt(`call_${index + 1}`, { left, top, width, height }, fitting, look, 'centre');
}

/** Half the space between the bars of two successive calls. */
const APART = 2;

const startOf = ({ from }: CallForm, { steps, bottom }: Times): number =>
  (steps[from] ?? bottom) + APART;

const endOf = ({ to }: CallForm, { steps, bottom }: Times): number =>
  ((to === undefined ? undefined : steps[to]) ?? bottom) - APART;

/** Lines from the chart to a bar, at the steps that invoke and end the call. */
function guidesOf(call: CallForm, index: number, lane: Lane, times: Times): readonly Line[] {
  const ends = call.to === undefined ? [call.from] : [call.from, call.to];
  return ends.map((step, at) => ({
    name: `guide_${index + 1}_${at + 1}`,
    points: [times.right, lane.left].map((x) => ({ x, y: times.steps[step] ?? times.bottom })),
    ...GUIDE,
    arrow: false,
  }));
}

function placeOf(
  { place }: CallForm,
  index: number,
  { left }: Lane,
  moments: ReadonlyMap<number, number>,
): readonly Box[] {
  if (place === undefined) return [];
  const top = moments.get(place)! - PLACE_HEIGHT / 2;
  const at = { left, top, width: PLACE_WIDTH, height: PLACE_HEIGHT };
  const text = [paragraph(String(place), PLACE_NAME, PLACE_WIDTH)];
  return [boxAt(`place_${index + 1}`, at, text, PLACE, 'centre')];
}

/**
 * The y coordinate of each linearization point, by position: after all earlier calls, and within the call's bar unless it was interrupted.
 * A sequentially consistent order has no such points, so the middle of each bar is used.
 */
function momentsOf({ calls: form }: Trace, times: Times): ReadonlyMap<number, number> {
  const { keeps, calls = [] } = form ?? {};
  const order = calls
    .flatMap((call) => (call.place === undefined ? [] : [{ call, place: call.place }]))
    .toSorted((a, b) => a.place - b.place);
  if (keeps === 'program')
    return new Map(
      order.map(({ call, place }) => [place, (startOf(call, times) + endOf(call, times)) / 2]),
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
      const together = steps.filter((one) => one === step).length;
      const nth = index - steps.indexOf(step);
      const [start, end] = [times.steps[step] ?? 0, times.steps[step + 1] ?? times.bottom];
      return [place, start + ((nth + 1) * (end - start)) / (together + 1)];
    }),
  );
}
