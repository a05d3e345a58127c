/** Markdown helpers for the tables that Holds generates inside documentation pages. */

import { escapeInvisible } from '../../language/values/escape.ts';

/** A table in Markdown, whose cells may have several lines. */
export const markdownTable = (
  heading: readonly string[],
  rows: readonly (readonly (readonly string[])[])[],
): string =>
  [
    `| ${heading.join(' | ')} |`,
    `|${'---|'.repeat(heading.length)}`,
    ...rows.map((cells) => `| ${cells.map(cellText).join(' | ')} |`),
  ].join('\n');

/** Escapes the characters that Markdown would read as a tag or as the end of a table cell. */
export const escapeMarkdown = (text: string): string =>
  escapeInvisible(text).replaceAll('|', '\\|').replaceAll('<', '&lt;');

/** The text of a table cell with several lines. */
const cellText = (lines: readonly string[]): string => lines.map(escapeMarkdown).join('<br>');

/** Replaces the text between two markers; returns undefined if the document lacks them. */
export function replaceBetween(
  document: string,
  [first, last]: readonly [string, string],
  text: string,
): string | undefined {
  const start = document.indexOf(first);
  const end = document.indexOf(last);
  if (start < 0 || end < start) return undefined;
  return `${document.slice(0, start + first.length)}\n${text}\n${document.slice(end)}`;
}
