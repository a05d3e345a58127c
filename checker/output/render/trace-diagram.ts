/**
 * Composes the diagram of a counterexample or witness: its title, a storyboard if it is long, the message sequence chart, and the
 * verdict. A trace against a real database, which has `primaryKeys`, is drawn as a list of statements instead.
 */

import { withThrowingStep } from '../../search/trace/causes/throwing-step.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { reasonSummary } from '../../search/trace/trace.ts';
import { displayStepsOf, lanesOf } from '../display/display-steps.ts';
import { describeFairness } from '../display/phrases.ts';
import { tornWriteAdvice } from '../display/torn-writes.ts';
import { storyOf } from './adversary-story.ts';
import {
  FAIRNESS,
  FRAME_TEXT,
  FRAME_WRONG,
  HEADING,
  REASON,
  SMALL,
  SUBHEADING,
  verdictColour,
  verdictStyle,
} from './chart-style.ts';
import { boxAt, type Diagram, INSET, PADDING } from './diagram.ts';
import { withFoldedTicks } from './folded-ticks.ts';
import {
  correctRules,
  describeSettings,
  diagramTitle,
  omittedText,
  timeLegend,
  traceHeadline,
  variantChanges,
  verdictLine,
} from './heading.ts';
import { drawSequenceDiagram } from './sequence-diagram.ts';
import { drawStatements } from './statements/chart.ts';
import { drawStoryboard } from './storyboard-frames.ts';
import { drawStoryboardTable } from './storyboard-table.ts';
import {
  heightOf,
  type Paragraph,
  scaleFont,
  type TextStyle,
  widthOfAll,
  wrapText,
} from './text.ts';

const MIN_WIDTH = 460;

/** The area of a diagram that a browser shows even on a screen of 1024 × 768 pixels, without the margins. */
const SCREEN = { width: 965, height: 550 };

/** Draws a trace. Unless its chart fits on the first screen, a storyboard comes first, with the verdict below it. */
export function traceToDiagram(original: Trace): Diagram {
  const trace = withFoldedTicks(withThrowingStep(storyOf(original)));
  const chart = (trace.primaryKeys ? drawStatements : drawSequenceDiagram)(trace, 0);
  // A declared storyboard's frames hold (in `shows`) what to draw for each process.
  const hasFrames = trace.frames?.some(({ shows }) => Object.keys(shows).length > 0);
  const chartWidth = Math.max(MIN_WIDTH, chart.right);
  const top = heightOf(titleText(trace, chartWidth, 1));
  // The chart of a state-machine model without actors would be one column of boxes, so a table of all its steps replaces it.
  const isTableOnly =
    lanesOf(trace).length === 0 && trace.steps.length > 0 && !trace.abstract && !trace.primaryKeys;
  const hasTable =
    !hasFrames &&
    trace.frames?.length !== 0 &&
    !trace.primaryKeys &&
    !trace.otherDraws &&
    trace.steps.length > FEW_STEPS &&
    top + chart.bottom > SCREEN.height;
  const width = hasTable || isTableOnly ? SCREEN.width : chartWidth;
  const scale =
    hasTable || isTableOnly ? 1 : Math.min(MAX_SCALE, Math.max(1, width / UNSCALED_WIDTH));
  const title = titleText(trace, width, scale);
  const verdict = verdictText(trace, width, scale);
  const height = heightOf(verdict) + 2 * INSET;
  const verdictAt = (top: number, right = width) =>
    boxAt('verdict', { left: 0, top, width: right, height }, verdict, verdictStyle(trace));
  const titleRect = { left: 0, top: 0, width: widthOfAll(title), height: heightOf(title) };
  const heading = boxAt('title', titleRect, title);
  const start = heightOf(title) + 12;
  if (trace.primaryKeys) {
    const { boxes } = drawStatements(trace, start + height + 6);
    return { lines: [], boxes: [heading, verdictAt(start - 4), ...boxes] };
  }
  if (isTableOnly) {
    const { boxes, right, bottom } = drawStoryboardTable(trace, start, width, Infinity);
    const edge = Math.max(right, widthOfAll(verdict) + 2 * PADDING);
    return { lines: [], boxes: [heading, ...boxes, verdictAt(bottom, edge)] };
  }
  if (!hasFrames && !hasTable) {
    const { lines, boxes, bottom } = drawSequenceDiagram(trace, start);
    return { lines, boxes: [heading, ...boxes, verdictAt(bottom + 8)] };
  }
  const frames = hasTable
    ? drawStoryboardTable(trace, start, width, SCREEN.height - start - height - 8)
    : drawStoryboard(trace, start, width, scale);
  const steps = [wrapText('Step by step', scaleFont(HEADING, scale), width)];
  const subheading = {
    left: 0,
    top: frames.bottom + height + 26,
    width: MIN_WIDTH,
    height: heightOf(steps),
  };
  const { lines, boxes } = drawSequenceDiagram(trace, subheading.top + subheading.height + 10);
  return {
    lines,
    boxes: [
      heading,
      ...frames.boxes,
      verdictAt(frames.bottom, Math.max(frames.right, widthOfAll(verdict) + 2 * PADDING)),
      boxAt('steps', subheading, steps),
      ...boxes,
    ],
  };
}

/** A table of so few steps would only repeat the chart. */
const FEW_STEPS = 3;

/** Above this width, the title and verdict grow with the chart, so that they stay readable when the whole diagram is scaled to fit. */
const UNSCALED_WIDTH = 900;
const MAX_SCALE = 1.7;

function titleText(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const omissionNote = omittedText(displayStepsOf(trace));
  const scaled = (text: string, style: TextStyle) => wrapText(text, scaleFont(style, scale), width);
  return [
    scaled(diagramTitle(trace), HEADING),
    scaled(traceHeadline(trace), SUBHEADING),
    ...variantChanges(trace).map((text) => scaled(text, FRAME_WRONG)),
    ...correctRules(trace).map((text) => scaled(text, FRAME_TEXT)),
    scaled(describeSettings(trace).join(',  '), SMALL),
    ...(omissionNote === undefined ? [] : [scaled(omissionNote, SMALL)]),
    ...timeLegend(displayStepsOf(trace)).map((text) => scaled(text, SMALL)),
  ];
}

/** The longest contradiction in a history fits, with its notes. */
const MAX_REASON_LINES = 25;

function verdictText(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const inner = width - 2 * PADDING;
  const reason = reasonSummary(trace.property.reason).split('\n');
  if (reason.length > MAX_REASON_LINES) reason.splice(MAX_REASON_LINES, Infinity, '…');
  // The reason of a witness only lists the values that it read, and the spec's storyboard shows them better.
  const isTold = trace.property.shows === 'witness' && Boolean(trace.frames?.length);
  const fairness = describeFairness(trace);
  const advice = tornWriteAdvice(trace);
  const style = { ...HEADING, size: 14, colour: verdictColour(trace) };
  const noteStyle = scaleFont(FAIRNESS, scale);
  return [
    wrapText(verdictLine(trace), scaleFont(style, scale), inner),
    ...(isTold ? [] : reason.map((line) => wrapText(line, scaleFont(REASON, scale), inner))),
    ...(trace.calls === undefined ? [] : [wrapText(LINEARIZATION_LEGEND, noteStyle, inner)]),
    ...(fairness === undefined ? [] : [wrapText(fairness, noteStyle, inner)]),
    ...advice.map((line) => wrapText(line.trim(), scaleFont(FRAME_TEXT, scale), inner)),
  ];
}

const LINEARIZATION_LEGEND = 'The numbers beside the calls give the longest valid linearization.';
