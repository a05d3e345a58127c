/**
 * Compares the final data of executions for `serializable`. Generated values, such as ids and timestamps, are masked, because they differ
 * in every execution.
 */

import { isObject } from '../../../language/validators.ts';
import { formatAbbreviated } from '../../../language/values/abbreviate.ts';
import { areEqualForms, type Json, stringifyForm } from '../../../language/values/canonical.ts';

/** The data of the world, and the results of the tasks that have succeeded, by name. */
export type Outcome = Readonly<Record<string, Json>>;

/** Replaces a generated value, and the generated keys of an object. */
const ANY = '*';

/** The tags of canonical JSON are not part of a path such as `db.bookings.id`. */
const inside = (path: string, key: string): string =>
  key.startsWith('#') ? path : path === '' ? key : `${path}.${key}`;

/** Rows have no order, and share the path of their table. The items of any other array have their index. */
const areRows = (form: Json): form is Json[] => Array.isArray(form) && form.every(isObject);

type ByPath = Map<string, string[]>;

/** The primitive values and the keys of the objects at each path. */
function contentsOf(outcome: Outcome) {
  const values: ByPath = new Map();
  const keys: ByPath = new Map();
  const add = (to: ByPath, path: string, text: string) =>
    to.get(path)?.push(text) ?? to.set(path, [text]);
  function visit(form: Json, path: string): void {
    if (!isObject(form)) add(values, path, stringifyForm(form));
    else if (areRows(form)) for (const row of form) visit(row, path);
    else
      for (const [key, part] of Object.entries<Json>(form)) {
        add(keys, path, key);
        visit(part, inside(path, key));
      }
  }
  visit(outcome, '');
  return { values, keys };
}

/** Learns which parts of outcomes are generated, and removes them. */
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
    const keys = Array.from(this.#withGeneratedKeys, (path) => inside(path, ANY));
    return [...new Set([...this.#ignored, ...this.#generated, ...keys])].sort();
  }

  /** Compares two outcomes of the same schedule. Whatever differs is generated. */
  learn(outcome: Outcome, repeated: Outcome): void {
    const [one, other] = [contentsOf(outcome), contentsOf(repeated)];
    this.#learnValues(one.values, other.values);
    this.#learnKeys(one.keys, other.keys);
  }

  #learnValues(one: ByPath, other: ByPath): void {
    for (const [path, values] of one) {
      const others = other.get(path);
      if (others === undefined) continue;
      if (!areEqualForms(values.sort(), others.sort())) this.#generated.add(path);
      else for (const value of values) this.#stableValues.add(`${path} ${value}`);
    }
  }

  #learnKeys(one: ByPath, other: ByPath): void {
    for (const [path, keys] of one) {
      if (!other.has(path)) continue;
      const others = new Set(other.get(path));
      for (const key of keys)
        if (others.has(key)) this.#stableKeys.add(`${path} ${key}`);
        else this.#withGeneratedKeys.add(path);
    }
  }

  /**
   * Returns JSON that is equal for outcomes that differ only in ignored parts and in the order of rows.
   * @param within inside a row of a table, such as in a JSON column, an array has an order
   */
  apply(form: Json, path = '', within?: 'table' | 'row'): Json {
    if (!isObject(form)) {
      const isGenerated = form !== null && this.#generated.has(path);
      return isGenerated && !this.#stableValues.has(`${path} ${stringifyForm(form)}`) ? ANY : form;
    }
    if (areRows(form)) {
      const texts = form.map((row) => stringifyForm(this.apply(row, path, within && 'row')));
      return (within === 'row' ? texts : texts.sort()).map((text) => JSON.parse(text));
    }
    const all = Object.entries<Json>(form).filter(([key]) => !this.#ignored.has(inside(path, key)));
    const kept = all
      .filter(
        ([key]) => !this.#withGeneratedKeys.has(path) || this.#stableKeys.has(`${path} ${key}`),
      )
      .map(
        ([key, part]) =>
          [key, this.apply(part, inside(path, key), key === '#set' ? 'table' : within)] as const,
      );
    if (kept.length < all.length) kept.push([ANY, all.length - kept.length]);
    return Array.isArray(form) ? kept.map(([, item]) => item) : Object.fromEntries(kept);
  }
}

/** A part of an outcome that another one lacks or has with a different value. */
export interface Difference {
  readonly path: string;
  readonly actual: Json | undefined;
  readonly serial: Json | undefined;
}

/** Compares two masked outcomes. Of a table, only the rows that differ are kept. */
export function differences(actual?: Json, serial?: Json, path = ''): readonly Difference[] {
  if (areEqualForms(actual, serial)) return [];
  if (actual === undefined || serial === undefined) return [{ path, actual, serial }];
  if (areRows(actual) && areRows(serial))
    return [{ path, actual: without(actual, serial), serial: without(serial, actual) }];
  if (!isRecord(actual) || !isRecord(serial)) return [{ path, actual, serial }];
  return Object.keys({ ...actual, ...serial }).flatMap((key) =>
    differences(actual[key], serial[key], inside(path, key)),
  );
}

const isRecord = (form: Json): form is Outcome => isObject(form) && !Array.isArray(form);

function without(rows: readonly Json[], others: readonly Json[]): Json[] {
  const left = others.map(stringifyForm);
  return rows.filter((row) => {
    const at = left.indexOf(stringifyForm(row));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

const MOST_SHOWN = 3;

/** Of a single wide row, only the columns that differ are shown. */
function byColumn(difference: Difference): readonly Difference[] {
  const [actual, serial] = [difference.actual, difference.serial].map((rows) =>
    Array.isArray(rows) && rows.length === 1 && Object.keys(rows[0]).length > 4
      ? rows[0]
      : undefined,
  );
  return actual && serial ? differences(actual, serial, difference.path) : [difference];
}

export function differencesText(all: readonly Difference[]): string {
  const shown = (form: Json | undefined) =>
    form === undefined || areEqualForms(form, []) ? 'nothing' : formatAbbreviated(form, 120);
  const texts = all
    .flatMap(byColumn)
    .map(({ path, actual, serial }) => `${path} has ${shown(actual)} instead of ${shown(serial)}`);
  const more = texts.length > MOST_SHOWN ? [`and ${texts.length - MOST_SHOWN} more`] : [];
  return [...texts.slice(0, MOST_SHOWN), ...more].join('; ');
}
