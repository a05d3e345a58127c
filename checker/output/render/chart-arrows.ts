/** Draws the message arrows of a sequence diagram, with their labels and the marks of lost and duplicated messages. */

import { ARROW_HEAD, type Layout, MARK } from './chart-layout.ts';
import type { Arrival, Row } from './chart-rows.ts';
import { CROSS, TITLE } from './chart-style.ts';
import { type Flight, isToSelf } from './flight.ts';
import { type Box, boxAt, type Line, PADDING, type Point } from './picture.ts';
import { heightOf, paragraph } from './text.ts';

/** Half the height of the mark of a loss or a duplication. */
const HALF_MARK = 9;

/** How far the arrow of a self-addressed message extends from its lane. */
const ROUND = 10;

/** The distance between a mark and its text. */
const BEFORE = 15;

/** The range of heights above the first row where initial messages start; each lane has its own height. */
const ABOVE_FIRST = [14, 2] as const;

export function arrowsOf(
  rows: readonly Row[],
  layout: Layout,
  colourOf: (kind: string) => string,
): { readonly lines: readonly Line[]; readonly boxes: readonly Box[] } {
  const arrivals = rows.flatMap(({ arrival }) => (arrival === undefined ? [] : [arrival]));
  const onward = rows.flatMap(({ departures }) =>
    departures.flatMap(({ flight }) => (flight.into === 'next round' ? [flight] : [])),
  );
  const lineOf = (flight: Flight, points: readonly Point[], to: number | string): Line => ({
    name: `message_${flight.fromStep}_${to}`,
    points,
    colour: colourOf(flight.journey.message.kind),
    style: flight.journey.isCopy ? 'dashed' : 'solid',
    thickness: 1.3,
    arrow: flight.into === 'box' || flight.into === 'next round',
  });
  return {
    lines: [
      ...arrivals.map(({ flight }) =>
        lineOf(flight, pointsOf(flight, rows, layout), flight.toStep),
      ),
      ...onward.map((flight, at) => {
        const share = (at + 1) / (onward.length + 1);
        return lineOf(flight, pointsOnward(flight, rows, layout, share), `on_${at + 1}`);
      }),
    ],
    boxes: arrivals.flatMap((arrival) => boxesOf(arrival, rows, layout)),
  };
}

/** The route of an arrow: horizontally to the gutter before the receiver's lane, diagonally through it, and horizontally into the lane. */
function pointsOf(flight: Flight, rows: readonly Row[], layout: Layout): readonly Point[] {
  const { fromStep, toStep, fromMark, into } = flight;
  const target = targetOf(flight, rows, layout);
  const end =
    into === 'box'
      ? [{ x: slantOf(flight, layout).to, y: target.y }, target]
      : [markAt(flight, toStep, rows, layout)];
  if (fromMark) {
    const mark = markAt(flight, fromStep, rows, layout);
    return [{ x: mark.x, y: mark.y + HALF_MARK }, ...end];
  }
  const start = startOf(flight, rows, layout);
  return [start, { x: slantOf(flight, layout).from, y: start.y }, ...end];
}

/**
 * The route of a message that arrives in the next iteration of a cycle: to the gutter before the receiver's lane, then down to the end.
 * @param share how far into the gutter it turns, so that such arrows do not overlap
 */
function pointsOnward(
  flight: Flight,
  rows: readonly Row[],
  layout: Layout,
  share: number,
): readonly Point[] {
  const start = startOf(flight, rows, layout);
  const { from, to } = slantOf(flight, layout);
  const x = from + share * (to - from);
  return [start, { x, y: start.y }, { x, y: layout.bottom }];
}

function startOf(flight: Flight, rows: readonly Row[], { lanes, tops }: Layout): Point {
  const { fromStep, fromLane, toLane } = flight;
  const row = rows[fromStep - 1];
  const { left, right } = lanes[fromLane]!;
  if (row === undefined) {
    const [above, below] = ABOVE_FIRST;
    return {
      x: (left + right) / 2,
      y: tops[0]! - above + ((above - below) * (fromLane + 1)) / (lanes.length + 1),
    };
  }
  const { offset } = row.departures.find((one) => one.flight === flight)!;
  return { x: toLane < fromLane ? left : right, y: tops[fromStep - 1]! + offset };
}

/** The point where an arrow reaches the receiver's lane. */
function targetOf(flight: Flight, rows: readonly Row[], { lanes, tops }: Layout): Point {
  const { fromLane, toLane, toStep } = flight;
  const { left, right } = lanes[toLane]!;
  return { x: fromLane < toLane ? left : right, y: tops[toStep - 1]! + rows[toStep - 1]!.port };
}

/** The x coordinates between which an arrow slants, in the gutter before the receiver's lane. */
function slantOf(
  flight: Flight,
  { gutters, lanes }: Layout,
): { readonly from: number; readonly to: number } {
  const { fromLane, toLane } = flight;
  if (isToSelf(flight)) {
    const round = lanes[toLane]!.right + ROUND;
    return { from: round, to: round };
  }
  const { slantLeft, slantRight } = gutters[fromLane < toLane ? toLane - 1 : toLane]!;
  return fromLane < toLane
    ? { from: slantLeft, to: slantRight }
    : { from: slantRight, to: slantLeft };
}

/** The centre of the mark of a loss or a duplication. */
function markAt(flight: Flight, step: number, rows: readonly Row[], layout: Layout): Point {
  const { from, to } = slantOf(flight, layout);
  const y = layout.tops[step - 1]! + rows[step - 1]!.port;
  return { x: to + BEFORE * Math.sign(from - to), y };
}

/** The labels above and below the end of an arrow, and its mark if it has one. */
function boxesOf(arrival: Arrival, rows: readonly Row[], layout: Layout): readonly Box[] {
  const { flight, text, width, side } = arrival;
  const { x, y } = targetOf(flight, rows, layout);
  const space = isToSelf(flight) && flight.into !== 'box' ? MARK : ARROW_HEAD;
  const left = (side === 'left' ? x - space - width : x + space) - PADDING;
  const boxes = (['above', 'below'] as const).map((name) => {
    const height = heightOf(text[name]);
    const top = name === 'above' ? y - 2 - height : y + 2;
    const place = { left, top, width: width + 2 * PADDING, height };
    return boxAt(`${name}_${flight.toStep}`, place, text[name]);
  });
  return flight.into === 'box' ? boxes : [...boxes, markOf(flight, rows, layout)];
}

/** A cross for a loss, `×2` for a duplication. */
function markOf(flight: Flight, rows: readonly Row[], layout: Layout): Box {
  const isLoss = flight.into === 'loss';
  return {
    name: `mark_${flight.toStep}`,
    centre: markAt(flight, flight.toStep, rows, layout),
    width: 2 * HALF_MARK + 2,
    height: 2 * HALF_MARK,
    align: 'centre',
    text: [paragraph(isLoss ? '×' : '×2', isLoss ? CROSS : TITLE, 40)],
    look: isLoss ? undefined : { fill: '#FFFFFF', border: CROSS.colour },
  };
}
