/**
 * Draws the storyboard that a spec declares: a grid of frames above a long sequence diagram, each a snapshot of the processes at a key
 * step. A process is a row of items: badges, values, lists of cells, and timers.
 */

import { filterEntries, sumOf } from '../../language/collections.ts';
import type { StoryboardPart } from '../../language/spec/storyboard.ts';
import type { StoryboardFrame, Trace } from '../../search/trace/trace.ts';
import { type DisplayStep, displayStepsOf } from '../display/display-steps.ts';
import { describeReads } from '../display/shared-reads.ts';
import { describeFrames, shownFrames } from '../display/storyboard-notes.ts';
import {
  BADGE,
  BADGE_NAME,
  CELL,
  CELL_TEXT,
  CHANGED_ROW,
  DOWN_BADGE,
  FRAME,
  FRAME_TEXT,
  FRAME_TITLE,
  FRAME_WRONG,
  FRAMED_CELL,
  markedStyle,
  PROCESS_NAME,
  SMALL,
  SUBHEADING,
  TICK,
} from './chart-style.ts';
import { type Box, type BoxStyle, boxAt, INSET, PADDING } from './diagram.ts';
import type { Drawing } from './sequence-diagram.ts';
import { stepTitle } from './step-text.ts';
import { heightOf, type Paragraph, scaleFont, textWidth, wrapText } from './text.ts';

/** Space between frames. */
const GAP = 14;

/** Space between the items of a process. */
const ITEM_GAP = 9;

const ROW_HEIGHT = 22;

const MIN_FRAME_WIDTH = 206;

/** A frame grows to keep its heading on one line, up to this width. */
const MAX_HEADING_WIDTH = 300;

const MAX_COLUMNS = 4;

const MAX_GRID_WIDTH = 1050;

/**
 * Draws the frames in a grid as wide as the chart, or as two frames need if they fit on a screen.
 * @param maxScale the maximum magnification of the text
 */
export function drawStoryboard(
  trace: Trace,
  top: number,
  chartWidth: number,
  maxScale: number,
): Drawing {
  const frames = dropEmptyRows(shownFrames(trace));
  const names = Math.max(0, ...frames.flatMap(({ shows }) => Object.keys(shows)).map(nameWidth));
  const rows = frames.flatMap(({ shows }) => Object.values(shows));
  const badges = Math.max(0, ...rows.map(badgesWidth));
  const items = Math.max(0, ...rows.map((row) => itemsWidth(row) - badgesWidth(row)));
  const steps = displayStepsOf(trace);
  const headings = frames.map((frame) =>
    textWidth(frameHeading(frame, steps[frame.step - 1]!), FRAME_TITLE),
  );
  const heading = Math.min(MAX_HEADING_WIDTH, Math.max(MIN_FRAME_WIDTH, ...headings));
  const minWidth = Math.max(heading, names + badges + items) + 2 * PADDING;
  const twoFrames = Math.ceil(2 * minWidth + GAP);
  const width = twoFrames > MAX_GRID_WIDTH ? chartWidth : Math.max(chartWidth, twoFrames);
  const columnsAt = (size: number) => Math.floor((width + GAP) / (size * minWidth + GAP));
  // Two columns of smaller frames are better than one.
  const minColumns = Math.max(1, Math.min(2, columnsAt(1)));
  const columns = Math.max(minColumns, Math.min(MAX_COLUMNS, columnsAt(maxScale)));
  const frameWidth = Math.max(minWidth, (width + GAP) / columns - GAP);
  const scale = Math.min(maxScale, frameWidth / minWidth);
  const titles = frames.map((frame) =>
    frameTitle(frame, steps[frame.step - 1]!, frameWidth - 2 * PADDING, scale),
  );
  const boxes: Box[] = [];
  let bottom = top;
  for (let first = 0; first < frames.length; first += columns) {
    const row = frames.slice(first, first + columns);
    const title = Math.max(...titles.slice(first, first + columns).map(heightOf)) + 2 * INSET;
    const height = title + scale * ROW_HEIGHT * Object.keys(row[0]!.shows).length + INSET;
    for (const [column, frame] of row.entries()) {
      const index = first + column;
      const rect = { left: column * (frameWidth + GAP), top: bottom, width: frameWidth, height };
      const style = markedStyle(trace, steps[frame.step - 1]!, FRAME);
      boxes.push(boxAt(`frame_${index + 1}`, rect, titles[index]!, style));
      boxes.push(
        ...drawRows(frame, frames[index - 1], {
          ...rect,
          top: bottom + title,
          names: names + badges,
          scale,
        }),
      );
    }
    bottom += height + GAP;
  }
  const right = columns * (frameWidth + GAP) - GAP;
  const rule = [wrapText(describeFrames(trace), scaleFont(SMALL, scale), right - 2 * PADDING)];
  const rect = { left: 0, top: bottom - GAP / 2, width: right, height: heightOf(rule) };
  return {
    boxes: [...boxes, boxAt('rule', rect, rule)],
    lines: [],
    right,
    bottom: bottom + rect.height,
  };
}

/** The frames without the processes that are empty in all of them. */
function dropEmptyRows(frames: readonly StoryboardFrame[]): readonly StoryboardFrame[] {
  const isShown = (process: string) => frames.some(({ shows }) => shows[process]?.length !== 0);
  return frames.map((frame) => ({
    ...frame,
    shows: filterEntries(frame.shows, ([process]) => isShown(process)),
  }));
}

/** The number of a step, followed by the frame's caption or else by its event. */
export function frameHeading({ step, text }: StoryboardFrame, displayStep: DisplayStep): string {
  const { transition, lane = '' } = displayStep;
  const event =
    transition.kind === 'loss' || transition.kind === 'duplication'
      ? `${stepTitle(displayStep)} to ${lane}`
      : `${lane} ${stepTitle(displayStep)}`.trim();
  return `${step}. ${text ?? event}`;
}

/** The heading of a frame, then what its step read, and the rule results in which the variant differs from the original model. */
function frameTitle(
  frame: StoryboardFrame,
  displayStep: DisplayStep,
  width: number,
  scale: number,
): readonly Paragraph[] {
  return [
    wrapText(frameHeading(frame, displayStep), scaleFont(FRAME_TITLE, scale), width),
    ...[...describeReads(displayStep.sharedReads), ...displayStep.written].map((line) =>
      wrapText(line, scaleFont(SUBHEADING, scale), width),
    ),
    ...displayStep.wrongResults.map((line) => wrapText(line, scaleFont(FRAME_WRONG, scale), width)),
  ];
}

interface FrameLayout {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  /** The width of the names of the processes and of their leading badges, before it is magnified. */
  readonly names: number;
  readonly scale: number;
}

/** A row for each process: its name, then its items. Rows that have changed since the previous frame are highlighted. */
const drawRows = (
  { step, shows }: StoryboardFrame,
  previous: StoryboardFrame | undefined,
  { left, top, width, names, scale }: FrameLayout,
): readonly Box[] =>
  Object.entries(shows).flatMap(([process, items], index) => {
    const height = scale * ROW_HEIGHT;
    const rect = { left: left + 3, top: top + index * height, width: width - 6, height };
    const name = `frame_${step}_${index + 1}`;
    const isChanged = JSON.stringify(items) !== JSON.stringify(previous?.shows[process] ?? items);
    const title = [wrapText(process, scaleFont(PROCESS_NAME, scale), Infinity)];
    let x = PADDING / scale + names - badgesWidth(items);
    return [
      boxAt(name, rect, title, isChanged ? CHANGED_ROW : undefined),
      ...items.flatMap((item, itemIndex) => {
        const start = left + scale * x;
        x += itemWidth(item) + ITEM_GAP;
        return drawItem(item, `${name}_${itemIndex + 1}`, { left: start, top: rect.top, scale });
      }),
    ];
  });

const nameWidth = (name: string): number => textWidth(name, PROCESS_NAME) + ITEM_GAP;

const itemsWidth = (items: readonly StoryboardPart[]): number =>
  sumOf(items, (item) => itemWidth(item) + ITEM_GAP);

/** The width of the badges at the start of a row. They have a column of their own, so that the other items line up. */
const badgesWidth = (items: readonly StoryboardPart[]): number =>
  itemsWidth(
    items.filter((_, index) => items.slice(0, index + 1).every((item) => 'badge' in item)),
  );

/** How an item is drawn: a label, followed by a row of cells. */
interface ItemContent {
  readonly label: string;
  readonly cells: readonly { readonly text: string; readonly style: BoxStyle }[];
}

function contentOf(item: StoryboardPart): ItemContent {
  if ('badge' in item) {
    const isDown = item.badge === 'down' || item.badge === 'paused';
    return { label: '', cells: [{ text: item.badge, style: isDown ? DOWN_BADGE : BADGE }] };
  }
  if ('value' in item) return { label: `${item.name} ${item.value}`, cells: [] };
  if ('cells' in item)
    return {
      label: item.cells.length === 0 ? `${item.name} is empty` : item.name,
      cells: item.cells.map((text, index) => ({
        text,
        style: index < item.framed ? FRAMED_CELL : CELL,
      })),
    };
  return item.left === 0
    ? { label: `${item.name} has expired`, cells: [] }
    : {
        label: item.name,
        cells: Array.from({ length: item.left }, () => ({ text: '', style: TICK })),
      };
}

const labelWidth = (label: string): number => (label === '' ? 0 : textWidth(label, FRAME_TEXT) + 5);

const cellWidth = (text: string): number => Math.max(6, textWidth(text, BADGE_NAME)) + 8;

const itemWidth = (item: StoryboardPart): number => {
  const { label, cells } = contentOf(item);
  return cells.reduce((sum, { text }) => sum + cellWidth(text), labelWidth(label));
};

function drawItem(
  item: StoryboardPart,
  name: string,
  { left, top, scale }: Pick<FrameLayout, 'left' | 'top' | 'scale'>,
): readonly Box[] {
  const { label, cells } = contentOf(item);
  const height = scale * ROW_HEIGHT;
  const width = scale * labelWidth(label) + 2 * PADDING;
  const text = [wrapText(label, scaleFont(FRAME_TEXT, scale), Infinity)];
  let x = left + scale * labelWidth(label);
  return [
    ...(label === '' ? [] : [boxAt(name, { left: left - PADDING, top, width, height }, text)]),
    ...cells.map(({ text, style: boxStyle }, index) => {
      const outerWidth = scale * cellWidth(text);
      const rect = { left: x, top: top + 3, width: outerWidth - 3, height: height - 6 };
      x += outerWidth;
      const font = scaleFont('badge' in item ? BADGE_NAME : CELL_TEXT, scale);
      const content = text === '' ? [] : [wrapText(text, font, Infinity)];
      return boxAt(`${name}_${index + 1}`, rect, content, boxStyle, 'centre');
    }),
  ];
}
