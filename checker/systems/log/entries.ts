/** Splits a log file into entries, whether it has one per line, is a JSON array, or is pretty-printed. */

import { stripVTControlCharacters } from 'node:util';
import { tokensOf } from '../../language/exact-json.ts';

/** The line ends of Unix, Windows and old Macs. */
export const LINE_END = /\r*\n|\r/;

/** Stands for the last line of a file that has only damaged bytes after its last line end. */
export const DAMAGED_LINE = '\0';

/** The maximum nesting of the values in an entry. */
export const MAX_NESTING = 1000;

/** Removes the colour codes of a terminal, except within strings, where they are data. */
export const withoutColours = (line: string): string =>
  line.includes('\x1b')
    ? Array.from(tokensOf(line, /[^"]+/), ([part]) =>
        part.startsWith('"') ? part : stripVTControlCharacters(part),
      ).join('')
    : line;

/** The text of one entry of a log: a line, or a JSON value that may span several. */
export interface RawEntry {
  readonly text: string;
  /** The number of the line in which it begins. */
  readonly line: number;
  /** Its number in the file, if other entries begin on the same line. */
  readonly index?: number;
  /** Whether the file ends with it and not with a line end, so that it may be truncated. */
  readonly isLast: boolean;
}

/** The first line of an array of objects, or of a pretty-printed value. */
const DOCUMENT_START = /^\s*(\[\s*(\{|$)|\{\s*$)/;

/**
 * Yields the entries of a file. They are streamed, unless the file is one JSON array or is pretty-printed.
 * @param isJson whether to look for these two formats
 */
export function* splitEntries(lines: Iterable<string>, isJson: boolean): Generator<RawEntry> {
  let buffered: string[] = [];
  let line = 1;
  let format: 'lines' | 'document' | undefined = isJson ? undefined : 'lines';
  for (const text of lines) {
    if (format !== 'document' && buffered.length > 0) {
      yield { text: buffered[0]!, line: line++, isLast: false };
      buffered = [];
    }
    if (/^\s*[[{]/.test(text)) format ??= DOCUMENT_START.test(text) ? 'document' : 'lines';
    buffered.push(text);
  }
  // Each line may also be an array of its own.
  if (format === 'document' && buffered.filter((text) => /^\[.*\]\s*$/.test(text)).length < 2)
    return yield* splitJsonValues(buffered, line);
  yield* buffered.map((text, position) => ({
    text,
    line: line + position,
    isLast: position === buffered.length - 1,
  }));
}

/** A bracket, a comma, a line end, or a part of a value other than a string. */
const TOKEN = /[[\]{},\n]|[^\s"[\]{},]+/;

/** The elements of a JSON array, or the values that follow each other. They are not parsed, so that an error can name its entry. */
function splitJsonValues(lines: readonly string[], first: number): readonly RawEntry[] {
  const source = lines.join('\n').replace(/^\s*\[/, '');
  const found: RawEntry[] = [];
  let [line, depth] = [first, 0];
  let start: { readonly offset: number; readonly line: number } | undefined;
  const end = (offset: number, isLast = false) => {
    if (start) found.push({ text: source.slice(start.offset, offset), line: start.line, isLast });
    start = undefined;
  };
  for (const [token, index] of tokensOf(source, TOKEN)) {
    const isBetween = depth === 0 && /^[,\n\]]$/.test(token);
    if (token === '\n') line++;
    if (isBetween) {
      end(index);
      continue;
    }
    start ??= { offset: index, line };
    if (token === '[' || token === '{') depth++;
    else if ((token === ']' || token === '}') && --depth === 0) end(index + 1);
  }
  end(source.length, !/[\n\]]$/.test(source));
  return found.map((entry, position) =>
    [found[position - 1]?.line, found[position + 1]?.line].includes(entry.line)
      ? { ...entry, index: position + 1 }
      : entry,
  );
}
