import { entriesOf } from '../log/entries.ts';
import { jsonLine } from '../log/exact-json.ts';
import { checked, type Entry, type HistoryLine, type Recorded, readingOf } from './entries-in.ts';

/** What a line of another form says of a call, as a module for `holds history` exports it; undefined if it is about something else. */
export type ReadLine = (line: unknown) => HistoryLine | undefined;

/**
 * Reads lines of JSON in a form of their own. A line that is not JSON is given as a text.
 * @throws UsageError with the place and the text of a line that cannot be read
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
