/** Draws the arrows of a message sequence chart, with their labels and the markers of lost and duplicated messages. */

import { groupBy } from '../../language/collections.ts';
import { ARROW_HEAD, type ChartLayout, SELF_ARROW_WIDTH } from './chart-layout.ts';
import type { IncomingArrow } from './chart-rows.ts';
import { CROSS, markerColour, TITLE } from './chart-style.ts';
import { type Box, boxAt, type Diagram, PADDING, type Point, type Polyline } from './diagram.ts';
import { type Arrow, endsInGutter, isToSelf } from './message-arrows.ts';
import { heightOf, wrapText } from './text.ts';

/** Half the height of the marker of a loss or a duplication. */
const HALF_MARKER = 9;

/** How far the arrow of a self-addressed message extends from its lane. */
const SELF_LOOP_WIDTH = 10;

/** The distance between a marker and its text. */
const MARKER_OFFSET = 15;

export function drawArrows(
  arrows: readonly Arrow[],
  layout: ChartLayout,
  colourOf: (kind: string) => string,
): Diagram {
  const allIncoming = layout.rows.flatMap(({ incoming }) => incoming ?? []);
  const lineOf = (arrow: Arrow, points: readonly Point[], to: number | string): Polyline => ({
    name: `message_${arrow.fromStep}_${to}`,
    points,
    colour: colourOf(arrow.lifetime.message.kind),
    style: arrow.lifetime.isCopy ? 'dashed' : 'solid',
    thickness: 1.3,
    arrow: arrow.endsAt === 'box' || arrow.endsAt === 'next iteration',
  });
  const gutterOf = (arrow: Arrow) =>
    `${arrow.toStep} ${Math.min(...Object.values(slantOf(arrow, layout)))}`;
  const inGutters = [...groupBy(arrows.filter(endsInGutter), gutterOf).values()].flatMap((group) =>
    group.map((arrow, index) => {
      const points = routeIntoGutter(arrow, layout, (index + 1) / (group.length + 1));
      const to = arrow.endsAt === 'side effect' ? `${arrow.toStep}_lost` : 'on';
      return { arrow, line: lineOf(arrow, points, `${to}_${index + 1}`) };
    }),
  );
  const crosses = inGutters
    .filter(({ arrow }) => arrow.endsAt === 'side effect')
    .map(({ arrow, line }) => drawMarker(`cross_${line.name}`, line.points.at(-1)!, arrow, layout));
  return {
    lines: [
      ...allIncoming.map(({ arrow }) => lineOf(arrow, routeArrow(arrow, layout), arrow.toStep)),
      ...inGutters.map(({ line }) => line),
    ],
    boxes: [...allIncoming.flatMap((incoming) => drawLabels(incoming, layout)), ...crosses],
  };
}

const endsAtMarker = ({ endsAt }: Arrow): boolean => endsAt === 'loss' || endsAt === 'duplication';

/** The route of an arrow: horizontally to the gutter before the receiver's lane, diagonally through it, and horizontally into the lane. */
function routeArrow(arrow: Arrow, layout: ChartLayout): readonly Point[] {
  const tip = endOf(arrow, layout);
  const end = endsAtMarker(arrow)
    ? [markerAt(arrow, arrow.toStep, layout)]
    : [{ x: slantOf(arrow, layout).to, y: tip.y }, tip];
  return [...routeToGutter(arrow, layout, slantOf(arrow, layout).from), ...end];
}

/** The beginning of an arrow: below the marker of a duplication, or horizontally from its sender to `x`. */
function routeToGutter(arrow: Arrow, layout: ChartLayout, x: number): readonly Point[] {
  if (arrow.fromMarker) {
    const marker = markerAt(arrow, arrow.fromStep, layout);
    return [{ x: marker.x, y: marker.y + HALF_MARKER }];
  }
  const start = startOf(arrow, layout);
  return [start, { x, y: start.y }];
}

/**
 * The route of a message that ends in the gutter before the receiver's lane: there, and down to the step that loses it or to the end of a cycle.
 * @param fraction how far into the gutter it bends, so that such arrows do not overlap
 */
function routeIntoGutter(arrow: Arrow, layout: ChartLayout, fraction: number): readonly Point[] {
  const { from, to } = slantOf(arrow, layout);
  const x = from + fraction * (to - from);
  const start = routeToGutter(arrow, layout, x);
  if (arrow.fromStep === arrow.toStep) return start;
  const row = layout.rows[arrow.toStep - 1];
  return [
    ...start,
    { x, y: row ? layout.tops[arrow.toStep - 1]! + row.height / 2 : layout.bottom },
  ];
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
    return boxAt(`${name}_${arrow.toStep}`, rect, text[name]);
  });
  if (!endsAtMarker(arrow)) return boxes;
  const centre = markerAt(arrow, arrow.toStep, layout);
  return [...boxes, drawMarker(`mark_${arrow.toStep}`, centre, arrow, layout)];
}

/** A cross for a loss, `×2` for a duplication. */
function drawMarker(name: string, centre: Point, arrow: Arrow, { rows }: ChartLayout): Box {
  const isLoss = arrow.endsAt !== 'duplication';
  const colour = markerColour(rows[arrow.toStep - 1]!.step);
  return {
    name,
    centre,
    width: 2 * HALF_MARKER + 2,
    height: 2 * HALF_MARKER,
    align: 'centre',
    text: [wrapText(isLoss ? '×' : '×2', isLoss ? { ...CROSS, colour } : TITLE, 40)],
    style: isLoss ? undefined : { fill: '#FFFFFF', border: colour },
  };
}
