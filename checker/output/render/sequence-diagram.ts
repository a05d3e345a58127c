/** Draws a trace as a message sequence chart: a lane for each process, time running downward, and an arrow for each message. */

import type { Trace } from '../../search/trace/trace.ts';
import { type DisplayStep, displayStepsOf, lanesOf } from '../display/display-steps.ts';
import { messageLifetimes } from '../display/message-lifetimes.ts';
import { drawCalls } from './call-history.ts';
import { drawArrows } from './chart-arrows.ts';
import { laneHeaders, lanesToDraw } from './chart-lanes.ts';
import { type ChartLayout, layOutChart } from './chart-layout.ts';
import { buildStepRow, type ChartRow, type LabelWidths } from './chart-rows.ts';
import {
  LANE_HEADER,
  LIFELINE,
  lastStepStyle,
  lifelineAfter,
  markedStyle,
  messageColours,
  stepStyle,
} from './chart-style.ts';
import { type Box, boxAt, type Diagram, outerHeight, type Polyline } from './diagram.ts';
import { drawLoop, LOOP_GAP } from './loop.ts';
import { type Arrow, collectArrows } from './message-arrows.ts';
import { type Paragraph, widthOfAll } from './text.ts';

/** A diagram with its right and bottom edges. */
export interface Drawing extends Diagram {
  readonly right: number;
  readonly bottom: number;
}

const HEADER_HEIGHT = 28;

/** A diagram with at least this many steps repeats the lane names at the bottom. The explorer keeps them in view instead. */
const MIN_STEPS_FOR_FOOTER = 12;

/**
 * Draws the diagram downward from `top`. In a state-machine model, each process that acts has a lane, and shared fields have their own.
 * @param explorerWidths the label widths in the explorer, where the user can extend the trace, so that every process and every step is drawn, even
 * one without an effect
 */
export function drawSequenceDiagram(
  trace: Trace,
  top: number,
  explorerWidths?: LabelWidths,
): Drawing {
  const isInteractive = explorerWidths !== undefined;
  const steps = displayStepsOf(trace).map((step) =>
    isInteractive ? { ...step, isNoOp: false } : step,
  );
  const lanes = lanesToDraw(trace, steps, isInteractive);
  const isDrawn = ({ toStep }: Arrow) => !steps[toStep - 1]?.isNoOp;
  const messages = collectArrows(steps, lanes, messageLifetimes(trace)).filter(isDrawn);
  const widths =
    lanesOf(trace).length === 0 ? SINGLE_LANE : (explorerWidths ?? widthsFor(lanes.length));
  const colourOf = messageColours(trace);
  const context = { lanes: lanes.length, arrows: messages, widths, colourOf };
  const rows = steps.map((step) => buildStepRow(step, laneIndex(lanes, step), context));
  const cells = rows.flatMap((row) => row.cells);
  const usedWidths = lanes.map((_, index) =>
    widthOfAll(cells.flatMap(({ lane, text }) => (lane === index ? text : []))),
  );
  const headers = laneHeaders(trace, lanes, widths.box, usedWidths);
  const header = Math.max(HEADER_HEIGHT, ...headers.map(outerHeight));
  const gap = trace.loop === undefined ? undefined : { row: trace.loop, height: LOOP_GAP };
  const layout = layOutChart(headers, rows, messages, top + header + 10, gap);
  const calls = drawCalls(trace, {
    top,
    header,
    right: layout.right,
    bottom: layout.bottom,
    steps: [top + header, ...rows.map(({ height }, index) => layout.tops[index]! + height / 2)],
  });
  const arrows = drawArrows(messages, layout, colourOf);
  const footer = isInteractive || rows.length < MIN_STEPS_FOR_FOOTER ? 0 : HEADER_HEIGHT + 8;
  const loop = drawLoop(trace, {
    start: (layout.tops[trace.loop ?? 0] ?? layout.bottom) - LOOP_GAP,
    end: layout.bottom,
    right: layout.right,
  });
  const names = headers.map(([name]) => [name]);
  const end = layout.bottom + loop.height;
  return {
    lines: [
      ...drawLifelines(rows, layout, top + header),
      ...rows.flatMap((row, index) => drawGlobalLine(row, index, layout)),
      ...rows.flatMap((row, index) => drawAccesses(row, index, layout)),
      ...arrows.lines,
      ...calls.lines,
      ...loop.lines,
    ],
    boxes: [
      ...loop.boxes,
      ...drawLaneNames(trace, 'lane', layout, headers, { top, height: header }),
      ...rows.flatMap((row, index) => drawStep(trace, row, index, layout)),
      ...arrows.boxes,
      ...(footer === 0
        ? []
        : drawLaneNames(trace, 'foot', layout, names, { top: end, height: HEADER_HEIGHT })),
      ...calls.boxes,
    ],
    right: calls.right,
    bottom: end + footer,
  };
}

/** The index of a step's lane. The global lane comes first, and a process may have the same name. */
export const laneIndex = (lanes: readonly string[], { lane }: Pick<DisplayStep, 'lane'>): number =>
  lane === undefined ? 0 : lanes.lastIndexOf(lane);

/** A line across all lanes, for an environment transition that affects every process. */
function drawGlobalLine(
  { step, height }: ChartRow,
  index: number,
  { lanes, tops }: ChartLayout,
): readonly Polyline[] {
  if (step.lane !== undefined || step.transition.kind === 'action') return [];
  const y = tops[index]! + height / 2;
  const ends = [lanes[0]!.right, lanes.at(-1)!.right];
  return [
    {
      name: `all_${step.number}`,
      points: ends.map((x) => ({ x, y })),
      colour: stepStyle(step).border,
      style: 'dashed',
      thickness: 1,
      arrow: false,
    },
  ];
}

/** The widths for a state-machine model that has no processes, and so a single lane. */
const SINGLE_LANE: LabelWidths = { box: 420, arrow: 0 };

function widthsFor(lanes: number): LabelWidths {
  if (lanes <= 3) return { box: 190, arrow: 120 };
  return lanes <= 5 ? { box: 165, arrow: 105 } : { box: 118, arrow: 62 };
}

/** The headers or footers of the lanes. In a trace without steps, they are highlighted as the violation or the witness. */
const drawLaneNames = (
  trace: Trace,
  prefix: string,
  { lanes }: ChartLayout,
  labels: readonly (readonly Paragraph[])[],
  row: { readonly top: number; readonly height: number },
): readonly Box[] =>
  lanes.map(({ left, right }, index) => {
    const rect = { ...row, left, width: right - left };
    const style = trace.steps.length === 0 ? lastStepStyle(trace, LANE_HEADER) : LANE_HEADER;
    return boxAt(`${prefix}_${index + 1}`, rect, labels[index]!, style, 'centre');
  });

/** The boxes of a step. That of its process is as high as its arrows need. */
const drawStep = (
  trace: Trace,
  row: ChartRow,
  index: number,
  layout: ChartLayout,
): readonly Box[] =>
  row.cells.map(({ name, lane, text, style }) => {
    const { left, right } = layout.lanes[lane]!;
    const height = lane === row.lane ? row.height : outerHeight(text);
    const rect = { left, top: layout.tops[index]!, width: right - left, height };
    const boxStyle = name === 'step' ? markedStyle(trace, row.step, style) : style;
    return boxAt(`${name}_${index + 1}`, rect, text, boxStyle);
  });

/** The arrow from a step to the shared fields that it writes; dashed if it only reads them. */
const drawAccesses = (
  { step, lane, cells }: ChartRow,
  index: number,
  layout: ChartLayout,
): readonly Polyline[] =>
  cells
    .filter(({ name }) => name === 'shared')
    .map(({ text, style }) => {
      const y = layout.tops[index]! + outerHeight(text) / 2;
      const ends = [layout.lanes[lane]!.left, layout.lanes[0]!.right];
      return {
        name: `access_${step.number}`,
        points: ends.map((x) => ({ x, y })),
        colour: style.border,
        style: style.dashed ? 'dashed' : 'solid',
        thickness: 1.2,
        arrow: true,
      };
    });

/** The lifelines of all processes: a grey bar while down, a dashed bar while paused, and red while Byzantine. */
function drawLifelines(
  rows: readonly ChartRow[],
  layout: ChartLayout,
  top: number,
): readonly Polyline[] {
  return layout.lanes.flatMap(({ left, right }, lane) => {
    const changes = rows.flatMap((row, index) => {
      const style = lifelineAfter(row.step);
      if (row.lane !== lane || style === undefined) return [];
      return [{ y: layout.tops[index]! + row.height / 2, style }];
    });
    const starts = [{ y: top, style: LIFELINE }, ...changes];
    const x = (left + right) / 2;
    return starts.map(({ y, style }, index) => ({
      name: `life_${lane + 1}_${index + 1}`,
      points: [y, starts[index + 1]?.y ?? layout.bottom].map((end) => ({ x, y: end })),
      ...style,
      arrow: false,
    }));
  });
}
