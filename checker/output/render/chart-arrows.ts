/** Draws the arrows of a message sequence chart, with their labels and the markers of lost and duplicated messages. */

import { ARROW_HEAD, type ChartLayout, SELF_ARROW_WIDTH } from './chart-layout.ts';
import type { IncomingArrow } from './chart-rows.ts';
import { CROSS, IN_FLIGHT, TITLE } from './chart-style.ts';
import { type Box, boxAt, type Diagram, PADDING, type Point, type Polyline } from './diagram.ts';
import { type Arrow, isStub, isToSelf } from './message-arrows.ts';
import { heightOf, paragraph } from './text.ts';

/** Half the height of the marker of a loss or a duplication. */
const HALF_MARKER = 9;

/** How far the arrow of a self-addressed message extends from its lane. */
const SELF_LOOP_WIDTH = 10;

/** The distance between a marker and its text. */
const MARKER_OFFSET = 15;

export function drawArrows(layout: ChartLayout, colourOf: (kind: string) => string): Diagram {
  const { rows } = layout;
  const allIncoming = rows.flatMap(({ incoming }) => incoming ?? []);
  const nextIteration = rows.flatMap(({ outgoing }) =>
    outgoing.flatMap(({ arrow }) => (arrow.endsAt === 'next iteration' ? [arrow] : [])),
  );
  const lineOf = (arrow: Arrow, points: readonly Point[], to: number | string): Polyline => ({
    name: `message_${arrow.fromStep}_${to}`,
    points,
    colour:
      arrow.endsAt === 'missing' && arrow.lifetime.lostAt === undefined
        ? IN_FLIGHT.border
        : colourOf(arrow.lifetime.message.kind),
    style: arrow.lifetime.isCopy || arrow.endsAt === 'missing' ? 'dashed' : 'solid',
    thickness: 1.3,
    arrow: !endsAtMarker(arrow),
  });
  return {
    lines: [
      ...allIncoming.map(({ arrow }) => lineOf(arrow, routeArrow(arrow, layout), arrow.toStep)),
      ...nextIteration.map((arrow, index) => {
        const fraction = (index + 1) / (nextIteration.length + 1);
        return lineOf(arrow, routeToCycleEnd(arrow, layout, fraction), `on_${index + 1}`);
      }),
    ],
    boxes: allIncoming.flatMap((incoming) => drawLabels(incoming, layout)),
  };
}

const endsAtMarker = ({ endsAt }: Arrow): boolean => endsAt === 'loss' || endsAt === 'duplication';

/** The route of an arrow: horizontally to the gutter before the receiver's lane, diagonally through it, and horizontally into the lane. */
function routeArrow(arrow: Arrow, layout: ChartLayout): readonly Point[] {
  const { fromStep, toStep, fromMarker } = arrow;
  const tip = endOf(arrow, layout);
  const end = endsAtMarker(arrow)
    ? [markerAt(arrow, toStep, layout)]
    : [{ x: slantOf(arrow, layout).to, y: tip.y }, tip];
  if (isStub(arrow)) return end;
  if (fromMarker) {
    const marker = markerAt(arrow, fromStep, layout);
    return [{ x: marker.x, y: marker.y + HALF_MARKER }, ...end];
  }
  const start = startOf(arrow, layout);
  return [start, { x: slantOf(arrow, layout).from, y: start.y }, ...end];
}

/**
 * The route of a message that arrives in the next iteration of a cycle: to the gutter before the receiver's lane, then down to the end.
 * @param fraction how far into the gutter it bends, so that such arrows do not overlap
 */
function routeToCycleEnd(arrow: Arrow, layout: ChartLayout, fraction: number): readonly Point[] {
  const start = startOf(arrow, layout);
  const { from, to } = slantOf(arrow, layout);
  const x = from + fraction * (to - from);
  return [start, { x, y: start.y }, { x, y: layout.bottom }];
}

function startOf(arrow: Arrow, { rows, lanes, tops, starts }: ChartLayout): Point {
  const { fromStep, fromLane, toLane } = arrow;
  const row = rows[fromStep - 1];
  const { left, right } = lanes[fromLane]!;
  if (row === undefined) return { x: (left + right) / 2, y: starts.get(arrow)! };
  const { offset } = row.outgoing.find((candidate) => candidate.arrow === arrow)!;
  return { x: toLane < fromLane ? left : right, y: tops[fromStep - 1]! + offset };
}

/** The point where an arrow reaches the receiver's lane. */
function endOf(arrow: Arrow, { rows, lanes, tops }: ChartLayout): Point {
  const { fromLane, toLane, toStep } = arrow;
  const { left, right } = lanes[toLane]!;
  return {
    x: fromLane < toLane ? left : right,
    y: tops[toStep - 1]! + rows[toStep - 1]!.incomingY,
  };
}

/** The x coordinates between which an arrow slants, in the gutter before the receiver's lane. */
function slantOf(arrow: Arrow, { gutters, lanes }: ChartLayout): Record<'from' | 'to', number> {
  const { fromLane, toLane } = arrow;
  if (isToSelf(arrow)) {
    const loopX = lanes[toLane]!.right + SELF_LOOP_WIDTH;
    return { from: loopX, to: loopX };
  }
  const { slantLeft, slantRight } = gutters[fromLane < toLane ? toLane - 1 : toLane]!;
  return fromLane < toLane
    ? { from: slantLeft, to: slantRight }
    : { from: slantRight, to: slantLeft };
}

/** The centre of the marker of a loss or a duplication. */
function markerAt(arrow: Arrow, step: number, layout: ChartLayout): Point {
  const { from, to } = slantOf(arrow, layout);
  const y = layout.tops[step - 1]! + layout.rows[step - 1]!.incomingY;
  return { x: to + MARKER_OFFSET * Math.sign(from - to), y };
}

/** The labels above and below the end of an arrow, and its marker if it has one. */
function drawLabels(incoming: IncomingArrow, layout: ChartLayout): readonly Box[] {
  const { arrow, text, width, side } = incoming;
  const { x, y } = endOf(arrow, layout);
  const space = isToSelf(arrow) && endsAtMarker(arrow) ? SELF_ARROW_WIDTH : ARROW_HEAD;
  const left = (side === 'left' ? x - space - width : x + space) - PADDING;
  const boxes = (['above', 'below'] as const).map((name) => {
    const height = heightOf(text[name]);
    const top = name === 'above' ? y - 2 - height : y + 2;
    const rect = { left, top, width: width + 2 * PADDING, height };
    // Only the boxes of a step have names that end in its number.
    return boxAt(
      `${name}_${arrow.toStep}${arrow.endsAt === 'missing' ? '_missing' : ''}`,
      rect,
      text[name],
    );
  });
  return endsAtMarker(arrow) ? [...boxes, drawMarker(arrow, layout)] : boxes;
}

/** A cross for a loss, `×2` for a duplication. */
function drawMarker(arrow: Arrow, layout: ChartLayout): Box {
  const isLoss = arrow.endsAt === 'loss';
  return {
    name: `mark_${arrow.toStep}`,
    centre: markerAt(arrow, arrow.toStep, layout),
    width: 2 * HALF_MARKER + 2,
    height: 2 * HALF_MARKER,
    align: 'centre',
    text: [paragraph(isLoss ? '×' : '×2', isLoss ? CROSS : TITLE, 40)],
    style: isLoss ? undefined : { fill: '#FFFFFF', border: CROSS.colour },
  };
}
