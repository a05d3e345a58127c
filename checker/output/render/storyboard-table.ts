/**
 * Draws the default storyboard: a table of the key steps and fields above a long sequence diagram, so that the first screen shows the
 * cause.
 */

import { differences } from '../../language/values/differences.ts';
import { formatForm } from '../../language/values/format.ts';
import { isFault } from '../../search/semantics/configured-system.ts';
import {
  type Column,
  changesIn,
  columnsOf,
  stepsByImportance,
} from '../../search/trace/default-storyboard.ts';
import {
  type DisplayStep,
  describeUndelivered,
  displayStepsOf,
} from '../../search/trace/display-steps.ts';
import { describeEnding } from '../../search/trace/phrases.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { clip } from '../report/layout.ts';
import {
  CHANGE,
  CHANGED_ROW,
  DECISION,
  FAULT_ROW,
  FOR_EVER,
  FRAME,
  lastLook,
  ROW,
  SMALL,
  TABLE_HEADER,
  TABLE_NAME,
  UNCHANGED,
} from './chart-style.ts';
import { type BoxLook, boxAt, PADDING } from './picture.ts';
import type { Drawing } from './space-time.ts';
import { heightOf, type Paragraph, paragraph, widthOf, widthOfAll } from './text.ts';
import { transitionText } from './trace-text.ts';

/** The width that the columns of fields leave for the description of a step. */
const EVENT_WIDTH = 270;

/** The maximum length of a value. For a longer one, a cell shows only what the step changed. */
const LONGEST = 22;
const CELL_WIDTH = 150;

/** A table has at least this many steps, even if they do not fit. */
const FEWEST_STEPS = 4;

/** The contents of a row: the step, its description, and a cell for each column. */
interface Row {
  readonly name: string;
  readonly cells: readonly (readonly Paragraph[])[];
  readonly look?: BoxLook;
  readonly step?: number;
}

/** Draws as many of the most important fields and steps as fit into `width` and `height`. */
export function storyboardTable(trace: Trace, top: number, width: number, height: number): Drawing {
  const story = displayStepsOf(trace);
  const all = columnsOf(trace);
  const ranked = stepsByImportance(trace, story, all).slice(
    0,
    Math.max(FEWEST_STEPS, height / rowHeight([])),
  );
  const names = widthOfAll([INITIALLY, ...ranked.map(nameOf)]) + PADDING;
  const widths = fitting(
    all,
    [0, ...ranked.map(({ number }) => number)],
    width - names - EVENT_WIDTH,
  );
  const columns = [...widths.keys()];
  const hidden = all.filter((one) => !widths.has(one));
  const free = width - names - sum([...widths.values()]) - 2 * PADDING;
  const owners = columns.map(({ owner }, at) =>
    owner === columns[at - 1]?.owner ? [] : [paragraph(owner, TABLE_NAME, Infinity)],
  );
  const head = [
    { name: 'owners', cells: [[], [], ...owners], style: TABLE_HEADER },
    { name: 'fields', cells: [[], [], ...columns.map(headerOf)], style: TABLE_HEADER },
    {
      name: 'frame_0',
      cells: [[INITIALLY], [], ...columns.map((one) => cellOf(one, 0))],
      style: ROW,
    },
  ].filter(() => columns.length > 0);
  const end = describeEnding(trace);
  let left =
    height - sum(head.map(({ cells }) => rowHeight(cells))) - (end ? 3 : 1) * rowHeight([]);
  const shown = ranked
    .map((scene) => {
      const { number: step, transition } = scene;
      const event = eventOf(trace, scene, hidden, free);
      const cells = [[nameOf(scene)], event, ...columns.map((one) => cellOf(one, step))];
      const look = isFault(transition) ? FAULT_ROW : ROW;
      return {
        name: `frame_${step}`,
        step,
        cells,
        style: step === story.length ? lastLook(trace, look) : look,
      };
    })
    .filter(({ cells }, at) => {
      left -= rowHeight(cells);
      return left >= 0 || at < FEWEST_STEPS;
    })
    .sort((one, other) => one.step - other.step);
  const cycle = shown.filter(({ step }) => step > (trace.loop ?? Infinity));
  const legend = [
    columns.some(({ isRead }) => isRead) ? 'The property reads the orange fields.' : '',
    shown.length < story.length ? `These are ${shown.length} of the ${story.length} steps.` : '',
  ];
  const rows = [
    ...head,
    ...shown.filter((row) => !cycle.includes(row)),
    ...note('frames_loop', cycle.length > 0 ? 'repeats forever:' : ''),
    ...cycle,
    ...note('frames_end', end),
    ...note('legend', legend.join(' ').trim(), SMALL),
  ];
  const events = widthOfAll(shown.flatMap(({ cells }) => cells[1]!)) + 2 * PADDING;
  return drawn(rows, [names, events, ...widths.values()], columns, top);
}

const nameOf = ({ number, lane = '' }: DisplayStep) =>
  paragraph(`${number}. ${lane}`, TABLE_NAME, CELL_WIDTH);

/** Describes a step, with its milestone and its changes to the fields that have no column. */
function eventOf({ frames }: Trace, scene: DisplayStep, hidden: readonly Column[], width: number) {
  const milestone = frames?.find(({ step }) => step === scene.number)?.text ?? [];
  const effects = [milestone, changesIn(hidden, scene), describeUndelivered(scene)]
    .flat()
    .join(', ');
  return [
    paragraph(`${transitionText(scene)}${effects && `: ${effects}`}`, CHANGE, width),
    ...scene.overruled.map((line) => paragraph(line, DECISION, width)),
  ];
}

const note = (name: string, text = '', style = FOR_EVER): readonly Row[] =>
  text === '' ? [] : [{ name, cells: [[paragraph(text, style, Infinity)]] }];

const INITIALLY = paragraph('initially', UNCHANGED, Infinity);

const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);

const rowHeight = (cells: Row['cells']): number => Math.max(11, ...cells.map(heightOf)) + 5;

/** The columns that fit in a width, with their widths, ordered by owner. A field gets a column for all its owners or for none. */
function fitting(
  all: readonly Column[],
  steps: readonly number[],
  width: number,
): ReadonlyMap<Column, number> {
  const widths = new Map<Column, number>();
  for (const name of new Set(all.map(({ field }) => field))) {
    const group = all.filter(({ field }) => field === name);
    const own = group.map((column) => {
      const isFirst = ![...widths.keys()].some(({ owner }) => owner === column.owner);
      const texts = [...headerOf(column), ...steps.flatMap((step) => cellOf(column, step))];
      return (
        Math.max(widthOfAll(texts), isFirst ? widthOf(column.owner, TABLE_NAME) : 0) + PADDING + 4
      );
    });
    if (sum([...widths.values(), ...own]) > width) continue;
    for (const [at, column] of group.entries()) widths.set(column, own[at]!);
  }
  return new Map([...widths].sort(([one], [other]) => one.place - other.place));
}

const headerOf = ({ field, isRead }: Column): readonly Paragraph[] =>
  (field || 'state')
    .split(' ')
    .map((word) => paragraph(word, isRead ? DECISION : CHANGE, CELL_WIDTH));

function cellOf({ values, changes, isRead }: Column, step: number): readonly Paragraph[] {
  const [before = null, value] = [values[step - 1], values[step]];
  const text = value === undefined ? '–' : formatForm(value);
  const isDecisive = isRead && step === values.length - 1;
  if (!changes.has(step) && !isDecisive)
    return [paragraph(clip(text, LONGEST), UNCHANGED, Infinity)];
  const isWhole = text.length <= (isDecisive ? 3 : 1) * LONGEST || !changes.has(step);
  const shown = isWhole ? text : differences(before, value ?? null).join(', ');
  return [paragraph(clip(shown, 3 * LONGEST), isDecisive ? TABLE_NAME : CHANGE, CELL_WIDTH)];
}

/** Positions the rows, highlights the cells that their steps change, and draws a line to the left of each owner's columns. */
function drawn(
  rows: readonly Row[],
  widths: readonly number[],
  columns: readonly Column[],
  top: number,
): Drawing {
  const right = sum(widths) + 3;
  let bottom = top;
  const boxes = rows.flatMap(({ name, cells, look, step = 0 }) => {
    const row = { top: bottom, height: rowHeight(cells) };
    bottom += row.height;
    const texts = cells.flatMap((text, at) => {
      const place = {
        left: sum(widths.slice(0, at)) + 1,
        top: row.top + 1.5,
        width: widths[at]! - 1,
        height: row.height - 3,
      };
      const isChanged = columns[at - 2]?.changes.has(step);
      return text.length === 0
        ? []
        : boxAt(`${name}_${at + 1}`, place, text, isChanged ? CHANGED_ROW : undefined);
    });
    const borders = columns.flatMap(({ owner }, at) =>
      owner === columns[at - 1]?.owner || cells.length === 1
        ? []
        : boxAt(
            `${name}_owner_${at + 1}`,
            { ...row, left: sum(widths.slice(0, at + 2)), width: 0.2 },
            [],
            FRAME,
          ),
    );
    return [boxAt(name, { ...row, left: 0, width: right }, [], look), ...texts, ...borders];
  });
  return { boxes, lines: [], right, bottom: bottom + 8 };
}
