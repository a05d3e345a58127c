import { escapeInvisible } from '../../language/values/escape.ts';
import type { Paint } from './paint.ts';

/** The widest line of a report, in columns. */
export const WIDTH = 100;

/** Makes a text `visible`, and breaks it between words into lines of at most `width` columns. Longer words get a line of their own. */
export function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of escapeInvisible(text).split(' ')) {
    const line = lines.at(-1);
    if (line !== undefined && line.length + 1 + word.length <= width)
      lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Wraps a text behind a heading, both `visible`. Further lines are indented by the width of the heading. */
export function hanging(heading: string, text: string, width: number = WIDTH): readonly string[] {
  const start = escapeInvisible(heading);
  return wrap(text, width - start.length).map((line, index) =>
    index === 0 ? `${start}${line}` : `${' '.repeat(start.length)}${line}`,
  );
}

/** Lines of items, with breaks only between them, if each fits on a line. */
export const wrapped = (
  items: readonly string[],
  width: number,
  separator = ' ',
): readonly string[] => {
  const glued = items.map((item) => (item.length > width ? item : item.replaceAll(' ', '\u00a0')));
  return wrap(glued.join(separator), width).map((line) => line.replaceAll('\u00a0', ' '));
};

/** The lines of a text. Lines that are too long are broken, after records or commas if possible, and indented. */
export const folded = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .flatMap((line) => {
      if (line.length <= WIDTH) return [line];
      const start = line.slice(0, LEAD.exec(line)?.[0].length ?? 0);
      const words = line.slice(start.length);
      const width = WIDTH - start.length - 2;
      const indent = ' '.repeat(start.length + 2);
      const parts =
        [/(?<!\}(?:,| and)) /g, /(?<!,) /g]
          .map((glued) => wrap(words.replaceAll(glued, '\u00a0'), width))
          .find((clauses) => widest(clauses) <= width) ?? wrap(words, width);
      return parts.map((part, at) => (at === 0 ? start : indent) + part.replaceAll('\u00a0', ' '));
    });

/** The start of a line before its words: blanks, or the number of a step and its process. */
const LEAD = /^(?:\*? +\d+ {2}(?:\S+ {2,})?| *)/;

/**
 * The lines of a table, whose columns are as wide as their widest cells. All cells are made `visible`.
 * @param right the numbers of the columns that are aligned to the right
 */
export function table(
  cells: readonly (readonly string[])[],
  right: readonly number[] = [],
): readonly string[] {
  const rows = cells.map((row) => row.map(escapeInvisible));
  const widths = rows[0]?.map((_, at) => widest(rows.map((row) => row[at]!))) ?? [];
  return rows.map((row) =>
    row
      .map((cell, at) =>
        right.includes(at) ? cell.padStart(widths[at]!) : cell.padEnd(widths[at]!),
      )
      .join('  '),
  );
}

/** Cuts a text to `width` columns, with an ellipsis. */
export const clip = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, Math.max(0, width - 1))}…`;

/** The length of the longest text. */
export const widest = (texts: readonly string[]): number =>
  texts.reduce((most, { length }) => Math.max(most, length), 0);

/** The lines of a section with its heading; none if it would be empty. */
export const section = (
  heading: string,
  lines: readonly string[],
  paint: Paint,
): readonly string[] =>
  lines.every((line) => line.trim() === '') ? [] : ['', paint.bold(heading), ...lines];
