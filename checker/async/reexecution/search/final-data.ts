/**
 * Compares the final data of executions for `serializable`. Generated values, such as ids and timestamps, are masked, because they differ
 * in every execution.
 */

import { addTo, ownValue } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import { parseExactJson } from '../../../language/exact-json.ts';
import { isObject } from '../../../language/validators.ts';
import { formatAbbreviated } from '../../../language/values/abbreviate.ts';
import {
  areEqualJson,
  canonicalJson,
  type Json,
  stringifyJson,
} from '../../../language/values/canonical.ts';

/** The data of the world, and the results of the tasks that have succeeded, by name. */
export type FinalData = Readonly<Record<string, Json>>;

/** Replaces a generated value, and the generated keys of an object. */
const ANY = '*';

/** The tags of canonical JSON are not part of a path such as `db.bookings.id`. */
const childPath = (path: string, key: string): string =>
  key.startsWith('#') ? path : path === '' ? key : `${path}.${key}`;

/** Rows and the members of a set have no order, and share one path. The items of any other array have their index. */
const areRows = (json: Json, isSet = false): json is Json[] =>
  Array.isArray(json) && (isSet || json.every(isObject));

/** The contents of a string with a JSON object or array, and any other value as it is. A number that a double might round stays a string. */
function decode(json: Json): Json {
  if (typeof json !== 'string' || !/^\s*[[{]/.test(json)) return json;
  const parse = () => canonicalJson(parseExactJson(json, (number) => number.length <= 15));
  return ignoringErrors(() => ({ '#json': parse() })) ?? json;
}

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;

/** A UUID, or a time in milliseconds or in ISO format. It is a word of its own, even after a hyphen. */
const STAMP = String.raw`(?<![a-z\d.])(?:${UUID.source}|\d{13}|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.\d]*(?:Z|\+\d\d:\d\d)?)(?![a-z\d])`;

/**
 * A word must contain the whole of a generated value, because one repetition does not change all of it: the minute of a time stays, and
 * Base64 has its signs in other places each time.
 */
const WORD = new RegExp(String.raw`(${STAMP}|(?:\d:\d\d:\d\d|(?!${STAMP})[\w+/.%-])+)`, 'i');

/** A Unix time in seconds or milliseconds, unless it begins an id such as that of a stream entry, or a time of day. */
const TIME = /(?<![\w.])\d{10}(\d{3})?(?![\w-])|\d:\d\d:\d\d/;

/** The words of a string and the text between them. Binary data has no words. */
const partsOf = (text: string) => (text.includes('\ufffd') ? [text] : text.split(WORD));

/** Strings with equally many parts share the path of each part. The position `count` has that number. */
const partPath = (path: string, position: string) => `${path}\0${position}`;

const withoutPart = (path: string) => path.replace(/\0.*/, '');

type ByPath = Map<string, string[]>;

function addPrimitive(values: ByPath, path: string, json: Json): void {
  const parts = partsOf(String(json));
  addTo(values, path, stringifyJson(json));
  addTo(values, partPath(path, 'count'), String(parts.length));
  for (const [index, part] of parts.entries())
    addTo(values, partPath(path, `${index}/${parts.length}`), part);
}

/** The primitive values and the keys of the objects at each path. */
function contentsOf(outcome: Json) {
  const values: ByPath = new Map();
  const keys: ByPath = new Map();

  function visit(value: Json, path: string, isSet = false): void {
    const json = decode(value);
    if (!isObject(json)) addPrimitive(values, path, json);
    else if (areRows(json, isSet)) for (const row of json) visit(row, path);
    else
      for (const [key, child] of Object.entries<Json>(json)) {
        addTo(keys, path, key);
        visit(child, childPath(path, key), key === '#set');
      }
  }
  visit(outcome, '');
  return { values, keys };
}

/** Learns which values in outcomes are generated, and removes them. */
export class Mask {
  readonly #ignored: ReadonlySet<string>;
  /** The paths with generated values, and those of objects with generated keys. */
  readonly #generated = new Set<string>();
  readonly #withGeneratedKeys = new Set<string>();
  /** The values and keys that have survived a repetition, such as the ids of existing rows, each after its path. */
  readonly #stableValues = new Set<string>();
  readonly #stableKeys = new Set<string>();

  constructor(ignored: readonly string[]) {
    this.#ignored = new Set(ignored);
  }

  /** The paths that are ignored in whole or in part. */
  get paths(): readonly string[] {
    const keys = Array.from(this.#withGeneratedKeys, (path) => childPath(path, ANY));
    return [...new Set([...this.#ignored, ...this.#generated, ...keys].map(withoutPart))].sort();
  }

  /** Compares two outcomes of the same schedule. Whatever differs is generated. */
  learn(outcome: FinalData, repeated: FinalData): void {
    const [first, other] = [contentsOf(outcome), contentsOf(repeated)];
    this.#learnValues(first.values, other.values);
    this.#learnKeys(first.keys, other.keys);
  }

  #learnValues(first: ByPath, other: ByPath): void {
    for (const [path, values] of first) {
      const others = other.get(path);
      if (others === undefined) continue;
      if (!areEqualJson(values.sort(), others.sort())) this.#generated.add(path);
      else for (const value of values) this.#stableValues.add(`${path} ${value}`);
    }
  }

  #learnKeys(first: ByPath, other: ByPath): void {
    for (const [path, keys] of first) {
      if (!other.has(path)) continue;
      const others = new Set(other.get(path));
      for (const key of keys)
        if (others.has(key)) this.#stableKeys.add(`${path} ${key}`);
        else this.#withGeneratedKeys.add(path);
    }
  }

  /**
   * Returns JSON that is equal for outcomes that differ only in ignored values and in the order of rows.
   * @param container inside a row of a table or a JSON string, an array has an order
   */
  apply(value: Json, path = '', container?: 'table' | 'row'): Json {
    const json = decode(value);
    if (!isObject(json)) return this.#applyToPrimitive(json, path);
    if (areRows(json, container === 'table')) {
      const rows = json.map((row) => stringifyJson(this.apply(row, path, container && 'row')));
      return (container === 'row' ? rows : rows.sort()).map((text) => JSON.parse(text));
    }
    const entries = Object.entries<Json>(json).filter(
      ([key]) => !this.#ignored.has(childPath(path, key)),
    );
    const isStable = (key: string) =>
      !this.#withGeneratedKeys.has(path) || this.#stableKeys.has(`${path} ${key}`);
    const inner = '#json' in json ? 'row' : container;
    const mask = (key: string, child: Json) =>
      this.apply(child, childPath(path, key), key === '#set' ? 'table' : inner);
    const remaining = entries
      .filter(([key]) => isStable(key))
      .map(([key, child]) => [key, mask(key, child)] as const);
    if (remaining.length < entries.length) remaining.push([ANY, entries.length - remaining.length]);
    return Array.isArray(json) ? remaining.map(([, item]) => item) : Object.fromEntries(remaining);
  }

  #applyToPrimitive(json: Json, path: string): Json {
    if (json === null || !this.#generated.has(path)) return json;
    if (this.#stableValues.has(`${path} ${stringifyJson(json)}`)) return json;
    const isGenerated = (position: string) => this.#generated.has(partPath(path, position));
    if (typeof json !== 'string' || isGenerated('count')) return ANY;
    return partsOf(json)
      .map((part, index, { length }) => (isGenerated(`${index}/${length}`) ? ANY : part))
      .join('');
  }

  /**
   * The generated values and keys of an outcome by path, without the ignored ones and without times, which are often equal by chance. A UUID
   * counts by itself, whatever text surrounds it.
   */
  idsIn(outcome: FinalData): ReadonlyMap<string, readonly string[]> {
    const isIgnored = (path: string) =>
      [...this.#ignored].some((ignored) => `${path}.`.startsWith(`${ignored}.`));
    const idsOf = (text: string) => text.match(UUID) ?? (TIME.test(text) ? [] : [text]);
    const { values, keys } = contentsOf(outcome);
    const generatedValues = [...values]
      .filter(([path]) => this.#generated.has(path) && path === withoutPart(path))
      .map(([path, all]) => ({
        path,
        texts: all.filter((text) => text !== 'null' && !this.#stableValues.has(`${path} ${text}`)),
      }));
    const generatedKeys = [...keys]
      .filter(([path]) => this.#withGeneratedKeys.has(path))
      .map(([path, all]) => ({
        path: childPath(path, ANY),
        texts: all.filter((key) => !this.#stableKeys.has(`${path} ${key}`)).map(stringifyJson),
      }));
    return new Map(
      [...generatedValues, ...generatedKeys]
        .filter(({ path }) => !isIgnored(path))
        .map(({ path, texts }) => [path, texts.flatMap(idsOf)]),
    );
  }

  /** Whether each path is either the same in both outcomes, or masked in the later one. */
  hidesChanges(before: FinalData, after: FinalData): boolean {
    const first = contentsOf(this.apply(before)).values;
    const last = contentsOf(this.apply(after)).values;
    const isMasked = (path: string) =>
      path.endsWith(`.${ANY}`) || last.get(path)?.includes(stringifyJson(ANY));
    return [...first.keys(), ...last.keys()]
      .map(withoutPart)
      .every(
        (path) => isMasked(path) || areEqualJson(first.get(path)?.sort(), last.get(path)?.sort()),
      );
  }
}

/** A value that one outcome lacks, or that differs between two. */
interface DiffEntry {
  readonly path: string;
  readonly actual: Json | undefined;
  readonly serial: Json | undefined;
}

/** Compares two masked outcomes. Of a table, only the rows that differ are kept. */
export function diff(actual?: Json, serial?: Json, path = ''): readonly DiffEntry[] {
  if (areEqualJson(actual, serial)) return [];
  if (actual === undefined || serial === undefined) return [{ path, actual, serial }];
  if (areRows(actual) && areRows(serial)) {
    const [extra, missing] = [without(actual, serial), without(serial, actual)];
    if (extra.length + missing.length > 0) return [{ path, actual: extra, serial: missing }];
  }
  if (!isRecord(actual) || !isRecord(serial)) return [{ path, actual, serial }];
  return Object.keys({ ...actual, ...serial }).flatMap((key) =>
    diff(ownValue(actual, key), ownValue(serial, key), childPath(path, key)),
  );
}

const isRecord = (json: Json): json is FinalData => isObject(json) && !Array.isArray(json);

function without(rows: readonly Json[], others: readonly Json[]): Json[] {
  const unmatched = others.map(stringifyJson);
  return rows.filter((row) => {
    const index = unmatched.indexOf(stringifyJson(row));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
}

const MAX_LISTED = 3;

/** Of a single wide row, only the columns that differ are shown. */
function byColumn(entry: DiffEntry): readonly DiffEntry[] {
  const [actual, serial] = [entry.actual, entry.serial].map((rows) =>
    Array.isArray(rows) && rows.length === 1 && Object.keys(rows[0]).length > 4
      ? rows[0]
      : undefined,
  );
  return actual && serial ? diff(actual, serial, entry.path) : [entry];
}

function formatEntry({ path, actual = [], serial = [] }: DiffEntry): string {
  const [has, expected] = [actual, serial].map((json) => formatAbbreviated(json, 120));
  const noun = (json: Json) => (!areRows(json) ? 'value' : json[1] ? 'set of rows' : 'row');
  if (areEqualJson(serial, [])) return `${path} has an extra ${noun(actual)}: ${has}`;
  if (areEqualJson(actual, [])) return `${path} lacks a ${noun(serial)}: ${expected}`;
  return `${path} has ${has} instead of ${expected}`;
}

export function formatDiff(all: readonly DiffEntry[]): string {
  const lines = all.flatMap(byColumn).map(formatEntry);
  const more = lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : [];
  const text = [...lines.slice(0, MAX_LISTED), ...more].join('; ');
  const legend = `"${ANY}" stands for generated values, such as ids and times, which are not compared`;
  return text.includes(ANY) ? `${text}. ${legend}` : text;
}
