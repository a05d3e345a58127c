/** Marks the cycle of a liveness counterexample in its sequence diagram. */

import type { Trace } from '../../search/trace/trace.ts';
import { describeEnding } from '../display/phrases.ts';
import { LOOP_LABEL, LOOP_TEXT, REGION } from './chart-style.ts';
import { type Box, boxAt, type Diagram, PADDING, type Point, type Polyline } from './diagram.ts';
import { heightOf, widthOfAll, wrapText } from './text.ts';

/** Space above the first step of a cycle, for its heading. */
export const LOOP_GAP = 24;

/** Space below the last step. */
const BELOW = 30;

/** The width that the cycle's labels may take even if the lanes are narrower. */
const TEXT_WIDTH = 280;

/** The distance between the diagram and the arrow that leads back to the start of the cycle. */
const BACK_ARROW_OFFSET = 20;

/** The part of a drawing that shows the cycle. */
interface Extent {
  readonly start: number;
  readonly end: number;
  readonly right: number;
}

/**
 * Draws a shaded region with an arrow back to its top, or a closing line if the execution stops. Also returns the height that this adds
 * below the last step. Empty for a finite trace.
 */
export function drawLoop(
  trace: Trace,
  { start, end, right }: Extent,
): Diagram & { readonly height: number } {
  const { steps, loop } = trace;
  const text = describeEnding(trace);
  if (loop === undefined || text === undefined) return { boxes: [], lines: [], height: 0 };
  const bottom = end + BELOW - 8;
  const below = drawLabel('loop_end', text, end + 10, right);
  if (loop === steps.length) {
    const closing = loopLine('loop_close', [
      { x: 0, y: bottom },
      { x: right, y: bottom },
    ]);
    return { boxes: [below], lines: [{ ...closing, arrow: false, thickness: 2.5 }], height: BELOW };
  }
  const heading = `repeats forever: ${loop + 1 === steps.length ? `step ${loop + 1}` : `steps ${loop + 1} to ${steps.length}`}`;
  const rect = { left: -8, top: start, width: right + 16, height: bottom - start };
  const back = loopLine('loop_back', [
    { x: -8, y: bottom },
    { x: -8 - BACK_ARROW_OFFSET, y: bottom },
    { x: -8 - BACK_ARROW_OFFSET, y: start },
    { x: -8, y: start },
  ]);
  return {
    boxes: [
      boxAt('loop_region', rect, [], REGION),
      drawLabel('loop_start', heading, start + 10, right),
      below,
    ],
    lines: [back],
    height: BELOW,
  };
}

const loopLine = (name: string, points: readonly Point[]): Polyline => ({
  name,
  points,
  colour: LOOP_LABEL.colour,
  style: 'solid',
  thickness: 2,
  arrow: true,
});

/** A label whose vertical centre is at `y`. */
function drawLabel(name: string, label: string, y: number, maxWidth: number): Box {
  const text = [wrapText(label, LOOP_LABEL, Math.max(maxWidth, TEXT_WIDTH))];
  const height = heightOf(text);
  const rect = { left: 0, top: y - height / 2, width: widthOfAll(text) + 2 * PADDING, height };
  return boxAt(name, rect, text, LOOP_TEXT);
}
