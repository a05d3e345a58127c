/** Draws the diagram of a trace against a real database: its statements from top to bottom, beside the rows that they changed. */

import type { Trace } from '../../../search/trace/trace.ts';
import { CHANGE, SHARED, SMALL, TITLE, WRONG_RESULT } from '../chart-style.ts';
import { boxAt, INSET, outerHeight, PADDING } from '../diagram.ts';
import type { Drawing } from '../sequence-diagram.ts';
import { heightOf, widthOfAll, wrapText } from '../text.ts';
import { foldStatements } from './folding.ts';

/** The widths of the statements, of all indentations together, and of the changes. The sum fits a laptop's screen. */
const [STATEMENT, INDENTS, CHANGES] = [540, 110, 280];
const GAP = 5;

const TASK_STYLES = [
  { fill: '#E3F0FA', border: '#0060A0' },
  { fill: '#F3EAF7', border: '#6A3D8F' },
  { fill: '#DDF2EA', border: '#00785A' },
];

/** Statements are long, so the tasks have overlapping columns instead of lanes. */
export function drawStatements(trace: Trace, start: number): Drawing {
  const entries = foldStatements(trace);
  const tasks = [...new Set(entries.map(({ task }) => task))];
  const rows = entries.map(({ number, task, text, changes, note }) => {
    const font = number === undefined ? SMALL : { ...TITLE, bold: note !== undefined };
    const title = `${number === undefined ? '' : `${number}. `}${task && `${task}: `}${text}`;
    const notes = note ? [wrapText(note, { ...WRONG_RESULT, bold: false }, STATEMENT)] : [];
    return {
      lane: tasks.indexOf(task),
      thickness: number === undefined ? undefined : note ? 2 : 0.5,
      text: [wrapText(title, font, STATEMENT), ...notes],
      changes: changes.map((line) => wrapText(line, CHANGE, CHANGES)),
    };
  });
  const width = widthOfAll(rows.flatMap(({ text }) => text)) + 2 * PADDING;
  const changeColumn = {
    left: INDENTS + width + 2 * GAP,
    width: widthOfAll(rows.flatMap(({ changes }) => changes)) + 2 * PADDING,
  };
  let bottom = start;
  const boxes = rows.flatMap(({ lane, thickness, text, changes }, index) => {
    const [top, left] = [bottom, (lane * INDENTS) / Math.max(1, tasks.length - 1)];
    const colours = TASK_STYLES[lane % TASK_STYLES.length];
    const style = colours && thickness ? { ...colours, thickness } : undefined;
    const height = heightOf(text) + (style ? INSET + 2 : 0);
    const changeRect = { ...changeColumn, top, height: Math.max(0, outerHeight(changes) - 4) };
    bottom += Math.max(height, changeRect.height) + GAP;
    return [
      boxAt(`step_${index + 1}`, { left, top, width, height }, text, style),
      ...(changes.length === 0 ? [] : [boxAt(`shared_${index + 1}`, changeRect, changes, SHARED)]),
    ];
  });
  return { boxes, lines: [], right: changeColumn.left + changeColumn.width, bottom };
}
