/**
 * Draws the storyboard that a spec declares: a grid of frames above a long sequence diagram, each a snapshot of the processes at a key
 * step.
 */

import type { StoryboardPart } from '../../language/spec/storyboard.ts';
import { type DisplayStep, displayStepsOf } from '../../search/trace/display-steps.ts';
import type { StoryboardFrame, Trace } from '../../search/trace/trace.ts';
import {
  BADGE,
  BADGE_NAME,
  CELL,
  CELL_TEXT,
  CHANGED_ROW,
  FRAME,
  FRAME_DECISION,
  FRAME_TITLE,
  FRAMED_CELL,
  lastLook,
  OUT,
  PART,
  PROCESS_NAME,
  TICK,
} from './chart-style.ts';
import { type Box, type BoxLook, boxAt, INSET, PADDING } from './picture.ts';
import type { Drawing } from './space-time.ts';
import { stepTitle } from './step-text.ts';
import { heightOf, magnified, type Paragraph, paragraph, widthOf } from './text.ts';

/** Space between frames. */
const GAP = 14;

/** Space between the parts of a process. */
const BESIDE = 9;

const ROW = 22;

/** The minimum width of a frame. */
const NARROWEST = 220;

const MOST_COLUMNS = 4;

/**
 * Draws the frames in a grid of the specified width. Empty for a trace without frames.
 * @param maxScale the maximum magnification of the text
 */
export function storyboard(trace: Trace, top: number, width: number, most: number): Drawing {
  const frames = withoutIdle(trace.frames ?? []);
  const names = Math.max(0, ...frames.flatMap(({ shows }) => Object.keys(shows)).map(nameWidth));
  const parts = Math.max(0, ...frames.flatMap(({ shows }) => Object.values(shows)).map(partsWidth));
  const least = Math.max(NARROWEST, names + parts + 2 * PADDING);
  const fitting = (size: number) => Math.floor((width + GAP) / (size * least + GAP));
  // Two columns of smaller frames are better than one.
  const columns = Math.max(1, Math.min(2, fitting(1)), Math.min(MOST_COLUMNS, fitting(most)));
  const each = Math.max(least, (width + GAP) / columns - GAP);
  const scale = Math.min(most, each / least);
  const scenes = displayStepsOf(trace);
  const titles = frames.map((frame) =>
    titleOf(frame, scenes[frame.step - 1]!, each - 2 * PADDING, scale),
  );
  const boxes: Box[] = [];
  let bottom = top;
  for (let first = 0; first < frames.length; first += columns) {
    const row = frames.slice(first, first + columns);
    const title = Math.max(...titles.slice(first, first + columns).map(heightOf)) + 2 * INSET;
    const height = title + scale * ROW * Object.keys(row[0]!.shows).length + INSET;
    for (const [column, frame] of row.entries()) {
      const at = first + column;
      const place = { left: column * (each + GAP), top: bottom, width: each, height };
      const look = frame.step === trace.steps.length ? lastLook(trace, FRAME) : FRAME;
      boxes.push(boxAt(`frame_${at + 1}`, place, titles[at]!, look));
      boxes.push(...rowsOf(frame, frames[at - 1], { ...place, top: bottom + title, names, scale }));
    }
    bottom += height + GAP;
  }
  return { boxes, lines: [], right: columns * (each + GAP) - GAP, bottom };
}

/** The frames without the processes that are empty in all of them. */
function withoutIdle(frames: readonly StoryboardFrame[]): readonly StoryboardFrame[] {
  const isShown = (process: string) => frames.some(({ shows }) => shows[process]?.length !== 0);
  return frames.map((frame) => ({
    ...frame,
    shows: Object.fromEntries(Object.entries(frame.shows).filter(([process]) => isShown(process))),
  }));
}

/** The number of a step, followed by its milestone or else by its event. */
export function headingOf({ step, text }: StoryboardFrame, scene: DisplayStep): string {
  const { transition, lane = '' } = scene;
  const what =
    transition.kind === 'loss' || transition.kind === 'duplication'
      ? `${stepTitle(scene)} to ${lane}`
      : `${lane} ${stepTitle(scene)}`.trim();
  return `${step}. ${text ?? what}`;
}

/** The heading of a frame, then the results in which the variant differs from the original model. */
function titleOf(
  frame: StoryboardFrame,
  scene: DisplayStep,
  width: number,
  scale: number,
): readonly Paragraph[] {
  return [
    paragraph(headingOf(frame, scene), magnified(FRAME_TITLE, scale), width),
    ...scene.overruled.map((line) => paragraph(line, magnified(FRAME_DECISION, scale), width)),
  ];
}

interface Place {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  /** The width of the names of the processes, before it is magnified. */
  readonly names: number;
  readonly scale: number;
}

/** A row for each process: its name, then its parts. Rows that have changed since the previous frame are highlighted. */
const rowsOf = (
  { step, shows }: StoryboardFrame,
  before: StoryboardFrame | undefined,
  { left, top, width, names, scale }: Place,
): readonly Box[] =>
  Object.entries(shows).flatMap(([process, parts], index) => {
    const height = scale * ROW;
    const place = { left: left + 3, top: top + index * height, width: width - 6, height };
    const name = `frame_${step}_${index + 1}`;
    const isChanged = JSON.stringify(parts) !== JSON.stringify(before?.shows[process] ?? parts);
    const title = [paragraph(process, magnified(PROCESS_NAME, scale), Infinity)];
    let x = PADDING / scale + names;
    return [
      boxAt(name, place, title, isChanged ? CHANGED_ROW : undefined),
      ...parts.flatMap((part, at) => {
        const start = left + scale * x;
        x += partWidth(part) + BESIDE;
        return partBoxes(part, `${name}_${at + 1}`, { left: start, top: place.top, scale });
      }),
    ];
  });

const nameWidth = (name: string): number => widthOf(name, PROCESS_NAME) + BESIDE;

const partsWidth = (parts: readonly StoryboardPart[]): number =>
  parts.reduce((sum, part) => sum + partWidth(part) + BESIDE, 0);

/** How a part is drawn: a label, followed by a row of cells. */
interface Look {
  readonly words: string;
  readonly cells: readonly { readonly text: string; readonly look: BoxLook }[];
}

function lookOf(part: StoryboardPart): Look {
  if ('badge' in part) {
    const isOut = part.badge === 'down' || part.badge === 'paused';
    return { words: '', cells: [{ text: part.badge, look: isOut ? OUT : BADGE }] };
  }
  if ('value' in part) return { words: `${part.name} ${part.value}`, cells: [] };
  if ('cells' in part)
    return {
      words: part.cells.length === 0 ? `${part.name} is empty` : part.name,
      cells: part.cells.map((text, at) => ({ text, look: at < part.framed ? FRAMED_CELL : CELL })),
    };
  return part.left === 0
    ? { words: `${part.name} has expired`, cells: [] }
    : {
        words: part.name,
        cells: Array.from({ length: part.left }, () => ({ text: '', look: TICK })),
      };
}

const wordsWidth = (words: string): number => (words === '' ? 0 : widthOf(words, PART) + 5);

const cellWidth = (text: string): number => Math.max(6, widthOf(text, BADGE_NAME)) + 8;

const partWidth = (part: StoryboardPart): number => {
  const { words, cells } = lookOf(part);
  return cells.reduce((sum, { text }) => sum + cellWidth(text), wordsWidth(words));
};

function partBoxes(
  part: StoryboardPart,
  name: string,
  { left, top, scale }: Pick<Place, 'left' | 'top' | 'scale'>,
): readonly Box[] {
  const { words, cells } = lookOf(part);
  const height = scale * ROW;
  const width = scale * wordsWidth(words) + 2 * PADDING;
  const text = [paragraph(words, magnified(PART, scale), Infinity)];
  let x = left + scale * wordsWidth(words);
  return [
    ...(words === '' ? [] : [boxAt(name, { left: left - PADDING, top, width, height }, text)]),
    ...cells.map(({ text, look }, at) => {
      const wide = scale * cellWidth(text);
      const place = { left: x, top: top + 3, width: wide - 3, height: height - 6 };
      x += wide;
      const style = magnified('badge' in part ? BADGE_NAME : CELL_TEXT, scale);
      const inside = text === '' ? [] : [paragraph(text, style, Infinity)];
      return boxAt(`${name}_${at + 1}`, place, inside, look, 'centre');
    }),
  ];
}
