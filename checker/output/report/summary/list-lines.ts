/** Formats the lines of a report that start with a short heading, such as `faults` or `bounds`. */

import { lineWidth, wrapItems } from '../../text/layout.ts';

const headingCell = (heading: string): string => `  ${heading.padEnd(12)}`;

/** A heading and a list, with line breaks only between items; nothing if the list is empty. */
export function listLines(
  heading: string,
  items: readonly string[],
  separator = ', ',
): readonly string[] {
  if (items.length === 0) return [];
  const start = headingCell(heading);
  return wrapItems(items, lineWidth() - start.length, separator).map(
    (line, index) => `${index === 0 ? start : ' '.repeat(start.length)}${line}`,
  );
}

/** Wraps prose without breaking a setting (`servers = 3`) or an option in parentheses. */
export const paragraph = (text: string): readonly string[] =>
  wrapItems(text.split(/(?<![=≤]) (?![=≤]|[^(]*\))/), lineWidth() - 2).map((line) => `  ${line}`);
