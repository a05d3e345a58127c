/**
 * Compares the final data of executions for `serializable`. Generated values, such as ids and timestamps, are masked, because they differ
 * in every execution.
 */

import { addTo } from '../../../language/collections.ts';
import { isObject } from '../../../language/validators.ts';
import { formatAbbreviated } from '../../../language/values/abbreviate.ts';
import { areEqualJson, type Json, stringifyJson } from '../../../language/values/canonical.ts';

/** The data of the world, and the results of the tasks that have succeeded, by name. */
export type FinalData = Readonly<Record<string, Json>>;

/** Replaces a generated value, and the generated keys of an object. */
const ANY = '*';

/** The tags of canonical JSON are not part of a path such as `db.bookings.id`. */
const childPath = (path: string, key: string): string =>
  key.startsWith('#') ? path : path === '' ? key : `${path}.${key}`;

/** Rows have no order, and share the path of their table. The items of any other array have their index. */
const areRows = (json: Json): json is Json[] => Array.isArray(json) && json.every(isObject);

type ByPath = Map<string, string[]>;

/** The primitive values and the keys of the objects at each path. */
function contentsOf(outcome: FinalData) {
  const values: ByPath = new Map();
  const keys: ByPath = new Map();

  function visit(json: Json, path: string): void {
    if (!isObject(json)) addTo(values, path, stringifyJson(json));
    else if (areRows(json)) for (const row of json) visit(row, path);
    else
      for (const [key, child] of Object.entries<Json>(json)) {
        addTo(keys, path, key);
        visit(child, childPath(path, key));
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
    return [...new Set([...this.#ignored, ...this.#generated, ...keys])].sort();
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
   * @param container inside a row of a table, such as in a JSON column, an array has an order
   */
  apply(json: Json, path = '', container?: 'table' | 'row'): Json {
    if (!isObject(json)) {
      const isGenerated = json !== null && this.#generated.has(path);
      return isGenerated && !this.#stableValues.has(`${path} ${stringifyJson(json)}`) ? ANY : json;
    }
    if (areRows(json)) {
      const rows = json.map((row) => stringifyJson(this.apply(row, path, container && 'row')));
      return (container === 'row' ? rows : rows.sort()).map((text) => JSON.parse(text));
    }
    const entries = Object.entries<Json>(json).filter(
      ([key]) => !this.#ignored.has(childPath(path, key)),
    );
    const isStable = (key: string) =>
      !this.#withGeneratedKeys.has(path) || this.#stableKeys.has(`${path} ${key}`);
    const mask = (key: string, child: Json) =>
      this.apply(child, childPath(path, key), key === '#set' ? 'table' : container);
    const remaining = entries
      .filter(([key]) => isStable(key))
      .map(([key, child]) => [key, mask(key, child)] as const);
    if (remaining.length < entries.length) remaining.push([ANY, entries.length - remaining.length]);
    return Array.isArray(json) ? remaining.map(([, item]) => item) : Object.fromEntries(remaining);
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
  if (areRows(actual) && areRows(serial))
    return [{ path, actual: without(actual, serial), serial: without(serial, actual) }];
  if (!isRecord(actual) || !isRecord(serial)) return [{ path, actual, serial }];
  return Object.keys({ ...actual, ...serial }).flatMap((key) =>
    diff(actual[key], serial[key], childPath(path, key)),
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

export function formatDiff(all: readonly DiffEntry[]): string {
  const format = (json: Json | undefined) =>
    json === undefined || areEqualJson(json, []) ? 'nothing' : formatAbbreviated(json, 120);
  const lines = all
    .flatMap(byColumn)
    .map(
      ({ path, actual, serial }) => `${path} has ${format(actual)} instead of ${format(serial)}`,
    );
  const more = lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : [];
  return [...lines.slice(0, MAX_LISTED), ...more].join('; ');
}
