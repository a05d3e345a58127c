/** Composes the diagram of a counterexample or witness: its title, a storyboard if it is long, the sequence diagram, and the verdict. */

import { displayStepsOf } from '../../search/trace/display-steps.ts';
import { describeFairness, reasonSummary } from '../../search/trace/phrases.ts';
import type { Trace } from '../../search/trace/trace.ts';
import {
  FAIRNESS,
  FRAME_DECISION,
  HEADING,
  PART,
  REASON,
  SMALL,
  SUBHEADING,
  verdictColour,
  verdictLook,
} from './chart-style.ts';
import {
  correctRules,
  finding,
  headline,
  omittedText,
  settings,
  variantChanges,
  verdictLine,
} from './heading.ts';
import { boxAt, INSET, PADDING, type Picture } from './picture.ts';
import { spaceTimeChart } from './space-time.ts';
import { statementChart } from './statements/chart.ts';
import { storyboard } from './storyboard-picture.ts';
import { storyboardTable } from './storyboard-table.ts';
import { heightOf, magnified, type Paragraph, paragraph, widthOfAll } from './text.ts';

const NARROWEST = 460;

/** The area of a diagram that a browser shows on a screen of 1366 × 768 pixels, in points and without the margins. */
const SCREEN = { width: 965, height: 550 };

/** Draws a trace. Unless its chart fits on the first screen, a storyboard comes first, with the verdict below it. */
export function traceToPicture(trace: Trace): Picture {
  const chart = (trace.primaryKeys ? statementChart : spaceTimeChart)(trace, 0);
  const hasPanels = trace.frames?.some(({ shows }) => Object.keys(shows).length > 0);
  const whole = Math.max(NARROWEST, chart.right);
  const top = heightOf(titleOf(trace, whole, 1));
  const hasTable =
    !hasPanels &&
    trace.frames?.length !== 0 &&
    !trace.primaryKeys &&
    trace.steps.length > FEW_STEPS &&
    top + chart.bottom > SCREEN.height;
  const width = hasTable ? SCREEN.width : whole;
  const scale = hasTable ? 1 : Math.min(MOST_SCALE, Math.max(1, width / USUAL));
  const title = titleOf(trace, width, scale);
  const verdict = verdictOf(trace, width, scale);
  const height = heightOf(verdict) + 2 * INSET;
  const verdictAt = (top: number, right = width) =>
    boxAt('verdict', { left: 0, top, width: right, height }, verdict, verdictLook(trace));
  const heading = boxAt(
    'title',
    { left: 0, top: 0, width: widthOfAll(title), height: heightOf(title) },
    title,
  );
  const start = heightOf(title) + 12;
  if (trace.primaryKeys) {
    const { boxes } = statementChart(trace, start + height + 6);
    return { lines: [], boxes: [heading, verdictAt(start - 4), ...boxes] };
  }
  if (!hasPanels && !hasTable) {
    const { lines, boxes, bottom } = spaceTimeChart(trace, start);
    return { lines, boxes: [heading, ...boxes, verdictAt(bottom + 8)] };
  }
  const frames = hasTable
    ? storyboardTable(trace, start, width, SCREEN.height - start - height - 8)
    : storyboard(trace, start, width, scale);
  const steps = [paragraph('Step by step', magnified(HEADING, scale), width)];
  const below = {
    left: 0,
    top: frames.bottom + height + 26,
    width: NARROWEST,
    height: heightOf(steps),
  };
  const { lines, boxes } = spaceTimeChart(trace, below.top + below.height + 10);
  return {
    lines,
    boxes: [
      heading,
      ...frames.boxes,
      verdictAt(frames.bottom, Math.max(frames.right, widthOfAll(verdict) + 2 * PADDING)),
      boxAt('steps', below, steps),
      ...boxes,
    ],
  };
}

/** A table of so few steps would only repeat the chart. */
const FEW_STEPS = 4;

/** Above this width, the title and verdict grow with the chart, so that they stay readable when the whole diagram is scaled to fit. */
const USUAL = 900;
const MOST_SCALE = 1.7;

function titleOf(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const omitted = omittedText(displayStepsOf(trace));
  return [
    paragraph(finding(trace), magnified(HEADING, scale), width),
    paragraph(headline(trace), magnified(SUBHEADING, scale), width),
    ...variantChanges(trace).map((text) =>
      paragraph(text, magnified(FRAME_DECISION, scale), width),
    ),
    ...correctRules(trace).map((text) => paragraph(text, magnified(PART, scale), width)),
    paragraph(settings(trace).join(',  '), magnified(SMALL, scale), width),
    ...(omitted === undefined ? [] : [paragraph(omitted, magnified(SMALL, scale), width)]),
  ];
}

function verdictOf(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const inner = width - 2 * PADDING;
  const fairness = describeFairness(trace);
  const style = { ...HEADING, size: 14, colour: verdictColour(trace) };
  const aside = magnified(FAIRNESS, scale);
  return [
    paragraph(verdictLine(trace), magnified(style, scale), inner),
    paragraph(
      reasonSummary(trace.property.reason).replaceAll('\n', ' '),
      magnified(REASON, scale),
      inner,
    ),
    ...(trace.calls === undefined ? [] : [paragraph(ABOUT_PLACES, aside, inner)]),
    ...(fairness === undefined ? [] : [paragraph(fairness, aside, inner)]),
  ];
}

const ABOUT_PLACES = 'The numbers beside the calls give the longest valid linearization.';
