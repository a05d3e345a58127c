/** Marks the cycle of a liveness counterexample in its sequence diagram. */

import { describeEnding } from '../../search/trace/phrases.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { FOR_EVER, LOOP_TEXT, REGION } from './chart-style.ts';
import { type Box, boxAt, type Line, PADDING, type Picture, type Point } from './picture.ts';
import { heightOf, paragraph, widthOfAll } from './text.ts';

/** Space above the first step of a cycle, for its heading. */
export const LOOP_GAP = 24;

/** Space below the last step. */
const BELOW = 30;

/** The width that a text beside the cycle may have where the lanes are narrower. */
const TEXT_WIDTH = 280;

/** The distance between the diagram and the arrow that leads back to the start of the cycle. */
const ASIDE = 20;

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
export function loopOf(
  trace: Trace,
  { start, end, right }: Extent,
): Picture & { readonly height: number } {
  const { steps, loop } = trace;
  const text = describeEnding(trace);
  if (loop === undefined || text === undefined) return { boxes: [], lines: [], height: 0 };
  const bottom = end + BELOW - 8;
  const below = textAt('loop_end', text, end + 10, right);
  if (loop === steps.length) {
    const closing = line('loop_close', [
      { x: 0, y: bottom },
      { x: right, y: bottom },
    ]);
    return { boxes: [below], lines: [{ ...closing, arrow: false, thickness: 2.5 }], height: BELOW };
  }
  const again = `repeats forever: ${loop + 1 === steps.length ? `step ${loop + 1}` : `steps ${loop + 1} to ${steps.length}`}`;
  const place = { left: -8, top: start, width: right + 16, height: bottom - start };
  const back = line('loop_back', [
    { x: -8, y: bottom },
    { x: -8 - ASIDE, y: bottom },
    { x: -8 - ASIDE, y: start },
    { x: -8, y: start },
  ]);
  return {
    boxes: [
      boxAt('loop_region', place, [], REGION),
      textAt('loop_start', again, start + 10, right),
      below,
    ],
    lines: [back],
    height: BELOW,
  };
}

const line = (name: string, points: readonly Point[]): Line => ({
  name,
  points,
  colour: FOR_EVER.colour,
  style: 'solid',
  thickness: 2,
  arrow: true,
});

/** A label whose vertical centre is at `y`. */
function textAt(name: string, words: string, y: number, widest: number): Box {
  const text = [paragraph(words, FOR_EVER, Math.max(widest, TEXT_WIDTH))];
  const height = heightOf(text);
  const place = { left: 0, top: y - height / 2, width: widthOfAll(text) + 2 * PADDING, height };
  return boxAt(name, place, text, LOOP_TEXT);
}
