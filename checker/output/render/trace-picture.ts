import { framesToDraw } from '../../search/trace/frames-to-draw.ts';
import { storyOf } from '../../search/trace/story.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { fairnessText, inShort } from '../../search/trace/wording.ts';
import {
  FAIRNESS,
  FRAME_DECISION,
  HEADING,
  REASON,
  SMALL,
  SUBHEADING,
  verdictColour,
  verdictLook,
} from './chart-style.ts';
import { finding, headline, omittedText, settings, variantTexts, verdictLine } from './heading.ts';
import { boxAt, INSET, PADDING, type Picture } from './picture.ts';
import { spaceTimeChart } from './space-time.ts';
import { statementChart } from './statements/chart.ts';
import { storyboard } from './storyboard-picture.ts';
import { heightOf, magnified, type Paragraph, paragraph } from './text.ts';

const NARROWEST = 460;

/**
 * Draws a trace. A storyboard comes first, with the verdict below it.
 */
export function traceToPicture(trace: Trace): Picture {
  const chart = trace.primaryKeys ? statementChart : spaceTimeChart;
  const width = Math.max(NARROWEST, chart(trace, 0).right);
  const scale = Math.min(MOST_SCALE, Math.max(1, width / USUAL));
  const title = titleOf(trace, width, scale);
  const verdict = verdictOf(trace, width, scale);
  const height = heightOf(verdict) + 2 * INSET;
  const verdictAt = (top: number) =>
    boxAt('verdict', { left: 0, top, width, height }, verdict, verdictLook(trace));
  const heading = boxAt('title', { left: 0, top: 0, width, height: heightOf(title) }, title);
  const start = heightOf(title) + 22;
  if (trace.primaryKeys)
    return {
      lines: [],
      boxes: [heading, verdictAt(start - 14), ...chart(trace, start + height - 4).boxes],
    };
  const shown = framesToDraw(trace);
  if (shown === undefined) {
    const { lines, boxes, bottom } = spaceTimeChart(trace, start);
    return { lines, boxes: [heading, ...boxes, verdictAt(bottom + 8)] };
  }
  const frames = storyboard({ ...trace, frames: shown }, start, width, scale);
  const steps = [paragraph('Step by step', magnified(HEADING, scale), width)];
  const below = { left: 0, top: frames.bottom + height + 26, width, height: heightOf(steps) };
  const { lines, boxes } = spaceTimeChart(trace, below.top + below.height + 10);
  return {
    lines,
    boxes: [
      heading,
      ...frames.boxes,
      verdictAt(frames.bottom),
      boxAt('steps', below, steps),
      ...boxes,
    ],
  };
}

/** The width from which on the words around a chart grow with it, so that they stay readable when the whole picture is shown. */
const USUAL = 900;
const MOST_SCALE = 1.7;

function titleOf(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const omitted = omittedText(storyOf(trace));
  return [
    paragraph(finding(trace), magnified(HEADING, scale), width),
    paragraph(headline(trace), magnified(SUBHEADING, scale), width),
    ...variantTexts(trace).map((text) => paragraph(text, magnified(FRAME_DECISION, scale), width)),
    paragraph(settings(trace).join(',  '), magnified(SMALL, scale), width),
    ...(omitted === undefined ? [] : [paragraph(omitted, magnified(SMALL, scale), width)]),
  ];
}

function verdictOf(trace: Trace, width: number, scale: number): readonly Paragraph[] {
  const inner = width - 2 * PADDING;
  const fairness = fairnessText(trace);
  const style = { ...HEADING, size: 14, colour: verdictColour(trace) };
  const aside = magnified(FAIRNESS, scale);
  return [
    paragraph(verdictLine(trace), magnified(style, scale), inner),
    paragraph(
      inShort(trace.property.reason).replaceAll('\n', ' '),
      magnified(REASON, scale),
      inner,
    ),
    ...(trace.calls === undefined ? [] : [paragraph(ABOUT_PLACES, aside, inner)]),
    ...(fairness === undefined ? [] : [paragraph(fairness, aside, inner)]),
  ];
}

const ABOUT_PLACES = 'The numbers beside the calls give the longest valid linearization.';
