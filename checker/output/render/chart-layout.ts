/** Computes the coordinates of the lanes and rows of a message sequence chart from the sizes of their labels. */

import { ARROW_SPACING, type ChartRow } from './chart-rows.ts';
import { PADDING } from './diagram.ts';
import { type Arrow, farthestFirst, isToSelf, type Side } from './message-arrows.ts';
import { type Paragraph, widthOfAll } from './text.ts';

/** The horizontal extent of a lane. */
interface Lane {
  readonly left: number;
  readonly right: number;
}

/** The space between two lanes. Arrows slant in the middle, and their labels are at the sides. */
interface Gutter {
  /** The right edge of the labels of messages to the lane on the left. */
  readonly slantLeft: number;
  /** The left edge of the labels of messages to the lane on the right. */
  readonly slantRight: number;
}

/** The positions of lanes and rows, in pixels. */
export interface ChartLayout {
  readonly rows: readonly ChartRow[];
  readonly lanes: readonly Lane[];
  /** The gutter to the right of each lane. */
  readonly gutters: readonly Gutter[];
  /** The upper edge of each row. */
  readonly tops: readonly number[];
  /** The height at which the arrow of each initial message starts, above the first row. */
  readonly starts: ReadonlyMap<Arrow, number>;
  readonly bottom: number;
  readonly right: number;
}

const MIN_LANE_WIDTH = 84;
/** The width of an arrow's diagonal segment. */
const SLANT = 30;
const ROW_GAP = 9;

/** Space between the end of an arrow and its label. */
export const ARROW_HEAD = 14;

/** The width of the arrow of a self-addressed message, beside its label. */
export const SELF_ARROW_WIDTH = 26;

/**
 * Positions the lanes from left to right, and the rows downward from `top`.
 * @param gapBefore extra space above the row with that index
 */
export function layOutChart(
  headers: readonly (readonly Paragraph[])[],
  rows: readonly ChartRow[],
  arrows: readonly Arrow[],
  top: number,
  gapBefore: { readonly row: number; readonly height: number } | undefined,
): ChartLayout {
  const lanes: Lane[] = [];
  const gutters: Gutter[] = [];
  let x = 0;
  for (const [index, header] of headers.entries()) {
    const left = x;
    const right = left + laneWidth(header, index, rows);
    const slantLeft = right + labelWidthBeside(index, 'right', rows);
    const isLast = index === headers.length - 1;
    const slantRight = slantLeft + (isLast ? 0 : SLANT);
    x = isLast ? slantRight : slantRight + labelWidthBeside(index + 1, 'left', rows);
    lanes.push({ left, right });
    gutters.push({ slantLeft, slantRight });
  }
  const tops: number[] = [];
  const starts = new Map(
    arrows
      .filter(({ fromStep }) => fromStep === 0)
      .toSorted((a, b) => a.fromLane - b.fromLane || farthestFirst(a, b))
      .map((arrow, index) => [arrow, top + index * ARROW_SPACING]),
  );
  let bottom = top + starts.size * ARROW_SPACING;
  for (const [index, { height }] of rows.entries()) {
    if (index === gapBefore?.row) bottom += gapBefore.height;
    tops.push(bottom);
    if (height > 0) bottom += height + ROW_GAP;
  }
  return { rows, lanes, gutters, tops, starts, bottom, right: x };
}

function laneWidth(header: readonly Paragraph[], lane: number, rows: readonly ChartRow[]): number {
  const widths = rows.flatMap(({ cells }) =>
    cells.flatMap((cell) => (cell.lane === lane ? widthOfAll(cell.text) : [])),
  );
  return Math.max(MIN_LANE_WIDTH, widthOfAll(header), ...widths) + 2 * PADDING;
}

/** The width that message labels need on one side of a lane. */
function labelWidthBeside(lane: number, side: Side, rows: readonly ChartRow[]): number {
  const widths = rows.flatMap(({ lane: receiver, incoming }) => {
    if (receiver !== lane || incoming?.side !== side) return [];
    return [incoming.width + ARROW_HEAD + (isToSelf(incoming.arrow) ? SELF_ARROW_WIDTH : 8)];
  });
  return Math.max(8, ...widths);
}
