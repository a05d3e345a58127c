/** Formats the lines of a report that start with a short heading, such as `faults` or `not tried`. */

import { WIDTH, wrapItems } from '../layout.ts';

export const headingCell = (heading: string): string => `  ${heading.padEnd(12)}`;

/** A heading and a list, with line breaks only between items; nothing if the list is empty. */
export function listLines(
  heading: string,
  items: readonly string[],
  separator = ', ',
): readonly string[] {
  if (items.length === 0) return [];
  const start = headingCell(heading);
  return wrapItems(items, WIDTH - start.length, separator).map(
    (line, index) => `${index === 0 ? start : ' '.repeat(start.length)}${line}`,
  );
}
