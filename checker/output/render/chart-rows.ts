/** Builds and measures the rows of a message sequence chart, one for each step, so that the layout can position them. */

import type { DisplayStep } from '../display/display-steps.ts';
import { linesOf, textsOf } from '../display/step-lines.ts';
import { abstractStyle, CHANGE, READ, SHARED, stepStyle, TITLE } from './chart-style.ts';
import { type BoxStyle, INSET, outerHeight } from './diagram.ts';
import {
  type Arrow,
  endsInGutter,
  farthestFirst,
  type Side,
  sideIn,
  sideOut,
} from './message-arrows.ts';
import { type ArrowText, arrowText, stepText } from './step-text.ts';
import { heightOf, type Paragraph, widthOfAll, wrapText } from './text.ts';

/** One step: its boxes, its arrows and its height. */
export interface ChartRow {
  readonly step: DisplayStep;
  readonly lane: number;
  /** Empty for a step without an effect, and for a loss or a duplication, which is drawn as a small marker. */
  readonly cells: readonly Cell[];
  readonly incoming: IncomingArrow | undefined;
  /** The distance from the top to the incoming arrow. */
  readonly incomingY: number;
  /** The arrows that leave its box, with their distance from the top. */
  readonly outgoing: readonly { readonly arrow: Arrow; readonly offset: number }[];
  readonly height: number;
}

/** A box in one lane: the step itself, its accesses to shared fields, or the step of a refinement's abstract system. */
interface Cell {
  readonly name: 'step' | 'shared' | 'abstract';
  readonly lane: number;
  readonly text: readonly Paragraph[];
  readonly style: BoxStyle;
}

/** The arrow of the message that a step receives, with its label and side. */
export interface IncomingArrow {
  readonly arrow: Arrow;
  readonly text: ArrowText;
  readonly width: number;
  readonly side: Side;
}

/** The minimum distance from the top of a row to an arrow, which puts it beside the first line of the box. */
const MIN_ARROW_Y = 16;

/** Space between two arrows that leave a box. */
export const ARROW_SPACING = 9;

/** The maximum widths of the labels in boxes and beside arrows. */
export interface LabelWidths {
  readonly box: number;
  readonly arrow: number;
}

/** The data that all rows share. */
interface Chart {
  /** The number of lanes without that of an abstract system, which is the last. */
  readonly lanes: number;
  readonly arrows: readonly Arrow[];
  readonly widths: LabelWidths;
  readonly colourOf: (kind: string) => string;
}

export function buildStepRow(step: DisplayStep, lane: number, chart: Chart): ChartRow {
  // A certificate lists whole messages, which a narrow box would break into many lines.
  const width = chart.widths.box * (step.isCertificate ? 1.5 : 1);
  const cells = buildCells(step, lane, chart.lanes, width);
  const { number } = step;
  const { arrows, widths, colourOf } = chart;
  const received = arrows.find((arrow) => arrow.toStep === number && !endsInGutter(arrow));
  const incoming = received && buildIncoming(received, step, widths.arrow, colourOf);
  const incomingY = Math.max(MIN_ARROW_Y, 4 + heightOf(incoming?.text.above ?? []));
  const outgoing = placeOutgoing(
    arrows.filter(({ fromStep, fromMarker }) => fromStep === number && !fromMarker),
    incomingY,
    incoming,
  );
  const height = Math.max(
    0,
    ...cells.map(({ text }) => outerHeight(text)),
    incoming === undefined ? 0 : belowIncoming(incomingY, incoming),
    ...outgoing.map(({ offset }) => offset + ARROW_SPACING),
  );
  return { step, lane, cells, incoming, incomingY, outgoing, height };
}

function buildCells(step: DisplayStep, lane: number, last: number, width: number): readonly Cell[] {
  const { transition, isNoOp, shared, reads, abstract } = step;
  const isMarker = transition.kind === 'loss' || transition.kind === 'duplication';
  const changes = (lines: readonly string[]) => lines.map((line) => wrapText(line, CHANGE, width));
  const cells: Cell[] = [];
  if (!isMarker && !isNoOp)
    cells.push({ name: 'step', lane, text: stepText(step, width), style: stepStyle(step) });
  const lines = textsOf(linesOf(step), 'read', 'shared');
  const accesses = changes(lines.length === 0 && reads !== undefined ? [`read ${reads}`] : lines);
  // A step without an actor is itself in the lane of the shared fields.
  if (accesses.length > 0 && lane > 0)
    cells.push({
      name: 'shared',
      lane: 0,
      text: accesses,
      style: shared.length > 0 ? SHARED : READ,
    });
  if (abstract !== undefined && abstract.kind !== 'stutters') {
    const text = [wrapText(abstract.title, TITLE, width), ...changes(abstract.changes)];
    cells.push({ name: 'abstract', lane: last, text, style: abstractStyle(abstract.kind) });
  }
  return cells;
}

function buildIncoming(
  arrow: Arrow,
  step: DisplayStep,
  width: number,
  colourOf: (kind: string) => string,
): IncomingArrow {
  const text = arrowText(arrow, step, colourOf(arrow.lifetime.message.kind), width);
  return { arrow, text, width: widthOfAll([...text.above, ...text.below]), side: sideIn(arrow) };
}

/** The distance from the top of the row to the end of the incoming arrow's label. */
const belowIncoming = (incomingY: number, { text }: IncomingArrow): number =>
  incomingY + heightOf(text.below) + INSET;

/** Arrows to far lanes leave above those to near ones, and all leave below an incoming arrow on their side. */
function placeOutgoing(
  arrows: readonly Arrow[],
  incomingY: number,
  incoming: IncomingArrow | undefined,
): ChartRow['outgoing'] {
  return (['left', 'right'] as const).flatMap((side) => {
    const first = incoming?.side === side ? belowIncoming(incomingY, incoming) + 2 : MIN_ARROW_Y;
    return arrows
      .filter((arrow) => sideOut(arrow) === side)
      .toSorted(farthestFirst)
      .map((arrow, index) => ({ arrow, offset: first + index * ARROW_SPACING }));
  });
}
