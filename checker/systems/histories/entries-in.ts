/** Parses a Jepsen-style history file, in EDN, JSON or Jepsen's log format, into invocation and completion entries for `holds history`. */

import { thrownMessage, UsageError } from '../../language/errors.ts';
import { isObject } from '../../language/validators.ts';
import { clip } from '../../output/report/layout.ts';
import { exactJson, exactNumber, jsonLine } from '../log/exact-json.ts';
import { type Form, fieldsOf, formsIn, isOpen, partsOf, valueOf } from './edn.ts';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

/** A line of a history: the invocation or completion of a call. */
export interface HistoryLine {
  /** The process that calls; it makes one call at a time. */
  readonly process: string | number;
  /** A call is invoked (`invoke`), succeeds (`ok`), had no effect (`fail`), or may have had one (`info`). */
  readonly type: (typeof TYPES)[number];
  /** The name of the called function. */
  readonly f: string;
  readonly key?: unknown;
  readonly value?: unknown;
}

/** A history line with its position in the file. */
export interface Entry extends HistoryLine {
  /** The number of the line in which it begins. */
  readonly line: number;
  /** False for Jepsen's nemesis, which stops servers and partitions networks. */
  readonly isClient: boolean;
  readonly time?: unknown;
  readonly index?: unknown;
}

export interface Recorded {
  readonly entries: readonly Entry[];
  /** The number of the last line, if it may be truncated. Either the last entry comes from this line, or its remainder was unreadable. */
  readonly cut?: number;
}

/**
 * Parses EDN or JSON maps, in a list or one after another, or Jepsen's log. Keywords, symbols and characters become strings, and so do
 * integers that JavaScript would round.
 * @param rawLines the last one is empty, unless it was only partly written
 * @throws UsageError with the position and text of an unreadable entry
 */
export function entriesIn(file: string, written: readonly string[]): Recorded {
  const lines = fromSpreadsheet(written);
  const reading = readingOf(file, lines);
  const entries: Entry[] = [];
  let cut: number | undefined;
  for (const { line, read, mayBeCut } of foundIn(lines)) {
    const entry = reading(line, read);
    if (entry !== undefined) entries.push({ ...entry, line });
    if (entry === undefined || mayBeCut) cut = line;
  }
  return cut === undefined ? { entries } : { entries, cut };
}

/**
 * Runs a function that parses a line.
 * @throws UsageError with the line's position and text, and the reason why it cannot be read
 */
export type Reading = <Value>(line: number, read: () => Value) => Value;

export const readingOf =
  (file: string, lines: readonly string[]): Reading =>
  (line, read) => {
    try {
      return read();
    } catch (error) {
      const reason = error instanceof RangeError ? 'it is nested too deeply' : thrownMessage(error);
      throw new UsageError(
        `${file}:${line} cannot be read: ${reason}.\n  ${clip(lines[line - 1] ?? '', 200)}`,
      );
    }
  };

/** Removes the quoting of a spreadsheet export, which puts each cell in quotes and doubles the quotes inside it. */
function fromSpreadsheet(lines: readonly string[]): readonly string[] {
  const isQuoted = /^"[\s[(]*\{/.test(lines.find((line) => line.includes('{')) ?? '');
  if (!isQuoted) return lines;
  return lines.map((line) =>
    line.replace(/"((?:[^"]|"")*)"/g, (_, cell: string) => cell.replaceAll('""', '"')),
  );
}

interface Found {
  readonly line: number;
  /** Undefined if the file ends within the entry. */
  readonly read: () => Omit<Entry, 'line'> | undefined;
  /** Whether the entry is readable but may be truncated, like `:read 1` from `:read 12`. */
  readonly mayBeCut?: boolean;
}

/** The type in a line of Jepsen's log, between a process and a function: `3 :invoke :write 1`. */
const LOGGED = /(?<!:type\s*)\s:(invoke|ok|fail|info)\s+(?=:)/;

/** The type in a map. */
const TYPED = /(:type\s+:|"type"\s*:\s*")(invoke|ok|fail|info)\b/;

function* foundIn(lines: readonly string[]): Generator<Found> {
  const inJson = jsonIn(lines);
  if (inJson !== undefined) return yield* inJson;
  const text = lines.join('\n');
  const logged = text.search(LOGGED);
  if (logged < 0 || TYPED.test(text.slice(0, logged)))
    return yield* mapsIn(text, 1, lines.at(-1) !== '');
  for (const [at, line] of lines.entries()) {
    const isLast = at === lines.length - 1;
    // Other maps in such a log are results of Jepsen's own checks.
    if (/^[{#]|"type"/.test(line)) yield* mapsIn(line, at + 1, isLast);
    else if (LOGGED.test(line))
      yield {
        line: at + 1,
        read: () => loggedIn(line, isLast),
        mayBeCut: isLast && /[^\])}"]$/.test(line),
      };
  }
}

/**
 * Finds the entries of a file in which every line is JSON with whole entries. This is the usual format, and much faster to parse than EDN.
 */
function jsonIn(lines: readonly string[]): readonly Found[] | undefined {
  const found: Found[] = [];
  for (const [at, line] of lines.entries()) {
    // An array may have its brackets in lines of their own.
    if (/^\s*[[\]]?\s*$/.test(line)) continue;
    const entries = mapsInJson(line);
    if (entries !== undefined)
      found.push(...entries.map((one) => ({ line: at + 1, read: () => jsonEntry(one) })));
    else if (found.length > 0 && at === lines.length - 1) found.push(...mapsIn(line, at + 1, true));
    else return undefined;
  }
  return found;
}

/** The maps in a line of JSON; undefined if it has anything else. */
function mapsInJson(line: string): readonly Fields[] | undefined {
  try {
    const all = [jsonLine(line)].flat();
    return all.every(isObject) ? all : undefined;
  } catch {
    return undefined;
  }
}

const jsonEntry = (fields: Fields) => checked(fields, fields.process !== 'nemesis');

/** @param mayBeTruncated whether the text may end within an entry */
function* mapsIn(text: string, first: number, mayBeCut: boolean): Generator<Found> {
  let [line, next] = [first, text.indexOf('\n')];
  const lineAt = (place: number): number => {
    for (; next >= 0 && next < place; next = text.indexOf('\n', next + 1)) line++;
    return line;
  };
  /** The offset of the text after the last map. */
  let since: number | undefined;
  const all = formsIn(text).flatMap((one) => (isList(one) ? partsOf(one) : one));
  for (const [at, form] of all.entries()) {
    const isMap = form.name === 'Map';
    since ??= form.from;
    if (!isMap && at < all.length - 1) continue;
    // An entry that is misparsed, as after an unbalanced quote, leaves its type in the text between maps.
    const lost = text.slice(since, isMap ? form.from : form.to).search(STRAY);
    if (lost >= 0) yield { line: lineAt(since + lost + 1), read: refuseStray };
    if (!isMap) continue;
    since = undefined;
    const own = text.slice(form.from, form.to);
    const isCut = mayBeCut && isOpen(form) && !TYPED.test(own.slice(own.search(TYPED) + 1));
    yield {
      line: lineAt(form.from),
      read: () => (isCut ? undefined : entryIn(form, text)),
    };
  }
}

const STRAY = new RegExp(`${TYPED.source}|(^|\\s):(invoke|ok|fail|info)\\s`);

function refuseStray(): never {
  throw new Error('it has a type, but is not an EDN map or a JSON object');
}

const isList = ({ name }: Form): boolean => name === 'Vector' || name === 'List';

function entryIn(form: Form, text: string): Omit<Entry, 'line'> {
  if (isOpen(form)) throw new Error('it is incomplete');
  const own = text.slice(form.from, form.to);
  // A JSON object has only string keys.
  if (/^\{\s*"/.test(own)) return jsonEntry(exactJson(own) as Fields);
  const all = fieldsOf(form, text);
  const fields = NAMES.flatMap((name) => {
    const value = all.get(name);
    return value === undefined ? [] : [[name, valueOf(value, text)]];
  });
  return checked(Object.fromEntries(fields), all.get('process')?.name !== 'Keyword');
}

/** The fields that are read. Others, such as the exception of a call, need not even be EDN. */
const NAMES = ['process', 'type', 'f', 'key', 'value', 'time', 'index'] as const;

type Fields = { readonly [Name in (typeof NAMES)[number]]?: unknown };

/** Parses a line of Jepsen's log: any prefix, the process, the type, the function, its value, and perhaps an error. */
function loggedIn(line: string, isLast: boolean): Omit<Entry, 'line'> | undefined {
  const [match = '', type] = LOGGED.exec(line) ?? [];
  const at = line.search(LOGGED);
  const after = line.slice(at + match.length);
  const [f, value] = formsIn(after);
  if (isLast && (value === undefined || isOpen(value))) return undefined;
  const caller = /[^\s[(]*$/.exec(line.slice(0, at).trimEnd())?.[0] ?? '';
  return checked(
    {
      process: /^\d+$/.test(caller) ? exactNumber(caller) : caller.replace(/^:/, ''),
      type,
      f: f && valueOf(f, after),
      ...(value && { value: valueOf(value, after) }),
    },
    !caller.startsWith(':'),
  );
}

/** @throws Error if a field is missing */
export function checked(fields: Fields, isClient: boolean): Omit<Entry, 'line'> {
  const { process, value } = fields;
  // Logs of transactions may leave f out: their value is a list of operations.
  const f = fields.f ?? (Array.isArray(value) && Array.isArray(value[0]) ? 'txn' : undefined);
  const type = TYPES.find((one) => one === fields.type);
  const isNamed = typeof process === 'number' || (typeof process === 'string' && process !== '');
  if (!isNamed || !type || (isClient && typeof f !== 'string')) throw new Error(NEEDED);
  return { ...fields, process, type, f: String(f), isClient };
}

const NEEDED = `it needs a process, a type (${TYPES.join(', ')}) and f, the name of the operation`;
