/** Reads a history in a system's own log format, through the `line` function that the user's module exports for `holds history`. */

import { entriesOf } from '../log/entries.ts';
import { jsonLine } from '../log/exact-json.ts';
import { checked, type Entry, type HistoryLine, type Recorded, readingOf } from './entries-in.ts';

/** Converts a line of a custom format to a history line; undefined if the line is irrelevant. */
export type ReadLine = (line: unknown) => HistoryLine | undefined;

/**
 * Passes each line to the user's function, parsed if it is JSON and otherwise as a string.
 * @throws UsageError with the position and text of an unreadable line
 */
export function entriesBy(line: ReadLine, file: string, lines: readonly string[]): Recorded {
  const reading = readingOf(file, lines);
  const entries: Entry[] = [];
  let cut: number | undefined;
  for (const { text, line: number, isLast } of entriesOf(lines, true)) {
    if (text.trim() === '') continue;
    const entry = reading(number, () => {
      const read = line(jsonOrText(text));
      return read && checked(read, true);
    });
    if (!entry) continue;
    entries.push({ ...entry, line: number });
    if (isLast) cut = number;
  }
  return cut === undefined ? { entries } : { entries, cut };
}

function jsonOrText(text: string): unknown {
  try {
    return jsonLine(text);
  } catch {
    return text;
  }
}
