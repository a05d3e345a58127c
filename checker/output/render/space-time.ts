/** Draws a trace as a sequence diagram: a lane for each process, time running downward, and an arrow for each message. */

import { type DisplayStep, displayStepsOf, lanesOf } from '../../search/trace/display-steps.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { callsColumn } from './calls-column.ts';
import { arrowsOf } from './chart-arrows.ts';
import { headersOf, lanesToDraw } from './chart-lanes.ts';
import { type Layout, layoutOf } from './chart-layout.ts';
import { type Row, rowOf, type Widths } from './chart-rows.ts';
import { LANE_HEADER, LIFE, lastLook, lifeAfter, messageColours, stepLook } from './chart-style.ts';
import { type Flight, flightsOf } from './flight.ts';
import { LOOP_GAP, loopOf } from './loop.ts';
import { type Box, boxAt, type Line, outerHeight, type Picture } from './picture.ts';
import { type Paragraph, widthOfAll } from './text.ts';

/** A diagram with its right and bottom edges. */
export interface Drawing extends Picture {
  readonly right: number;
  readonly bottom: number;
}

const HEADER = 28;

/** A diagram with at least this many steps repeats the lane names at the bottom. */
const MANY = 12;

/**
 * Draws the diagram downward from `top`. In a state-machine model, each process that acts has a lane, and shared fields have their own.
 * @param live the label widths in the explorer, where the user can extend the trace, so that every process and every step is drawn
 */
export function spaceTimeChart(trace: Trace, top: number, live?: Widths): Drawing {
  const isLive = live !== undefined;
  const story = displayStepsOf(trace).map((scene) =>
    isLive ? { ...scene, isIdle: false } : scene,
  );
  const lanes = lanesToDraw(trace, story, isLive);
  const isDrawn = ({ toStep }: Flight) => !story[toStep - 1]?.isIdle;
  const flights = flightsOf(story, lanes).filter(isDrawn);
  const widths = lanesOf(trace).length === 0 ? SINGLE : (live ?? widthsFor(lanes.length));
  const colourOf = messageColours(trace);
  const common = { lanes: lanes.length, flights, widths, colourOf };
  const rows = story.map((scene) => rowOf(scene, laneIn(lanes, scene), common));
  const cells = rows.flatMap((row) => row.cells);
  const used = lanes.map((_, at) =>
    widthOfAll(cells.flatMap(({ lane, text }) => (lane === at ? text : []))),
  );
  const headers = headersOf(trace, lanes, widths.box, used);
  const header = Math.max(HEADER, ...headers.map(outerHeight));
  const gap = trace.loop === undefined ? undefined : { row: trace.loop, height: LOOP_GAP };
  const layout = layoutOf(headers, rows, top + header + 10, gap);
  const calls = callsColumn(trace, {
    top,
    header,
    right: layout.right,
    bottom: layout.bottom,
    steps: [top + header, ...rows.map(({ height }, index) => layout.tops[index]! + height / 2)],
  });
  const arrows = arrowsOf(rows, layout, colourOf);
  const footer = rows.length < MANY ? 0 : HEADER + 8;
  const loop = loopOf(trace, {
    start: (layout.tops[trace.loop ?? 0] ?? layout.bottom) - LOOP_GAP,
    end: layout.bottom,
    right: layout.right,
  });
  const names = headers.map(([name]) => [name]);
  const end = layout.bottom + loop.height;
  return {
    lines: [
      ...lifelines(rows, layout, top + header),
      ...rows.flatMap((row, index) => acrossAll(row, index, layout)),
      ...rows.flatMap((row, index) => accesses(row, index, layout)),
      ...arrows.lines,
      ...calls.lines,
      ...loop.lines,
    ],
    boxes: [
      ...loop.boxes,
      ...laneNames(trace, 'lane', layout, headers, { top, height: header }),
      ...rows.flatMap((row, index) => stepBoxes(trace, row, index, layout)),
      ...arrows.boxes,
      ...(footer === 0
        ? []
        : laneNames(trace, 'foot', layout, names, { top: end, height: HEADER })),
      ...calls.boxes,
    ],
    right: calls.right,
    bottom: end + footer,
  };
}

/** The index of a step's lane. The global lane comes first, and a process may have the same name. */
const laneIn = (lanes: readonly string[], { lane }: DisplayStep): number =>
  lane === undefined ? 0 : lanes.lastIndexOf(lane);

/** A line across all lanes, for an environment transition that affects every process. */
function acrossAll(
  { scene, height }: Row,
  index: number,
  { lanes, tops }: Layout,
): readonly Line[] {
  if (scene.lane !== undefined || scene.transition.kind === 'action') return [];
  const y = tops[index]! + height / 2;
  const ends = [lanes[0]!.right, lanes.at(-1)!.right];
  return [
    {
      name: `all_${scene.number}`,
      points: ends.map((x) => ({ x, y })),
      colour: stepLook(scene.transition).border,
      style: 'dashed',
      thickness: 1,
      arrow: false,
    },
  ];
}

/** The widths for a state-machine model that has no processes, and so a single lane. */
const SINGLE: Widths = { box: 420, arrow: 0 };

function widthsFor(lanes: number): Widths {
  if (lanes <= 3) return { box: 190, arrow: 120 };
  return lanes <= 5 ? { box: 165, arrow: 105 } : { box: 145, arrow: 95 };
}

/** The headers or footers of the lanes. In a trace without steps, they are highlighted as the violation or the witness. */
const laneNames = (
  trace: Trace,
  prefix: string,
  { lanes }: Layout,
  texts: readonly (readonly Paragraph[])[],
  row: { readonly top: number; readonly height: number },
): readonly Box[] =>
  lanes.map(({ left, right }, index) => {
    const place = { ...row, left, width: right - left };
    const look = trace.steps.length === 0 ? lastLook(trace, LANE_HEADER) : LANE_HEADER;
    return boxAt(`${prefix}_${index + 1}`, place, texts[index]!, look, 'centre');
  });

/** The boxes of a step. That of its process is as high as its arrows need. */
const stepBoxes = (trace: Trace, row: Row, index: number, layout: Layout): readonly Box[] =>
  row.cells.map(({ name, lane, text, look }) => {
    const { left, right } = layout.lanes[lane]!;
    const height = name === 'step' ? row.height : outerHeight(text);
    const place = { left, top: layout.tops[index]!, width: right - left, height };
    const isLast = name === 'step' && index === trace.steps.length - 1;
    return boxAt(`${name}_${row.scene.number}`, place, text, isLast ? lastLook(trace, look) : look);
  });

/** The arrow from a step to the shared fields that it writes; dashed if it only reads them. */
const accesses = ({ scene, lane, cells }: Row, index: number, layout: Layout): readonly Line[] =>
  cells
    .filter(({ name }) => name === 'shared')
    .map(({ text, look }) => {
      const y = layout.tops[index]! + outerHeight(text) / 2;
      const ends = [layout.lanes[lane]!.left, layout.lanes[0]!.right];
      return {
        name: `access_${scene.number}`,
        points: ends.map((x) => ({ x, y })),
        colour: look.border,
        style: look.dashed ? 'dashed' : 'solid',
        thickness: 1.2,
        arrow: true,
      };
    });

/** The lifelines of all processes: a grey bar while down, a dashed bar while paused, and red while Byzantine. */
function lifelines(rows: readonly Row[], layout: Layout, top: number): readonly Line[] {
  return layout.lanes.flatMap(({ left, right }, lane) => {
    const turns = rows.flatMap((row, index) => {
      const look = lifeAfter(row.scene.transition);
      if (row.lane !== lane || look === undefined) return [];
      return [{ y: layout.tops[index]! + row.height / 2, look }];
    });
    const starts = [{ y: top, look: LIFE }, ...turns];
    return starts.map(({ y, look }, index) => ({
      name: `life_${lane + 1}_${index + 1}`,
      points: [y, starts[index + 1]?.y ?? layout.bottom].map((end) => ({
        x: (left + right) / 2,
        y: end,
      })),
      ...look,
      arrow: false,
    }));
  });
}
