/**
 * Serialises the values of a model (Immutable.js collections, Records and process ids) as JSON and restores them with their types, so that
 * states and messages can be stored or sent to another process.
 */

import { List, Map, OrderedMap, OrderedSet, Record, Set, Stack } from 'immutable';
import { ownValue } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { isObject } from '../../language/validators.ts';
import { exactJson, type Json } from '../../language/values/canonical.ts';
import { unescapeFieldName } from '../../language/values/json.ts';
import { mapChildren } from '../../language/values/map-children.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising, Rising } from '../../language/values/rising.ts';
import { value as comparable, ownFieldCount } from '../../language/values/value.ts';

type AnyRecord = Record<{ [field: string]: unknown }>;

/** Builds the value for each tagged JSON object from its decoded parts. */
const BUILDERS: Readonly<globalThis.Record<string, (parts: readonly unknown[]) => unknown>> = {
  '#array': (items) => items,
  '#set': (items) => Set(items),
  '#ordered-set': (items) => OrderedSet(items),
  '#stack': (items) => Stack(items),
  // Immutable.js also accepts Lists as entries.
  '#map': (entries) => Map(entries as readonly [unknown, unknown][]),
  '#ordered-map': (entries) => OrderedMap(entries as readonly [unknown, unknown][]),
  '#rising': ([family, number = Number.NEGATIVE_INFINITY]) =>
    Rising.at(String(family), Number(number)),
};

/** A serialiser for one model. It must know the model's processes and Record types. */
export class StoredJson {
  readonly #idOf: (name: string) => ProcessId;
  /** One instance of each known Record type, which serves as a template. */
  readonly #records: AnyRecord[] = [];

  /** @param idOf returns the process with the given name, or throws */
  constructor(idOf: (name: string) => ProcessId) {
    this.#idOf = idOf;
  }

  /** Registers the types of all Records in a value. */
  readonly registerTypes = (value: unknown): void =>
    forEachObject(value, (part) => {
      if (!isTyped(part)) return;
      const name = Record.getDescriptiveName(part);
      const existing = this.#named(name);
      if (existing === undefined) this.#records.push(part);
      else if (Object.getPrototypeOf(existing) !== Object.getPrototypeOf(part))
        throw new ModelError(
          `two Record types are named ${name}, so a stored value would be ambiguous. Give each its own name: Record({ … }, 'Name').`,
        );
    });

  /** @throws ModelError if the value is not plain data, or contains an id or a Record that could not be read back */
  write(value: unknown): Json {
    const json = exactJson(value);
    forEachObject(value, (part) => {
      if (part instanceof ProcessId) this.#idOf(String(part));
      if (isTyped(part) && this.#named(Record.getDescriptiveName(part)) === undefined)
        throw unknownType(Record.getDescriptiveName(part));
    });
    return json;
  }

  /** @throws ModelError if the JSON contains an id or a Record type that the model does not have */
  readonly read = (json: unknown): unknown => {
    if (Array.isArray(json)) return List(json.map(this.read));
    if (!isObject(json)) return json;
    if ('#record' in json) return this.#record(json);
    const [tag = '', content] = Object.entries(json)[0] ?? [];
    // A field may have the name of a method, such as `constructor`.
    const build = ownValue(BUILDERS, tag);
    if (build !== undefined && Array.isArray(content)) return build(content.map(this.read));
    if (tag === '#id') return this.#idOf(String(content));
    if (tag === '#undefined') return undefined;
    if (tag === '#number') return Number(content);
    if (tag === '#bigint') return BigInt(String(content));
    if (tag.startsWith('#') && unescapeFieldName(tag) === tag)
      throw new ModelError(`${JSON.stringify(json)} cannot be read.`);
    return this.#fields(json);
  };

  readonly #fields = (json: object) =>
    Object.fromEntries(
      Object.entries(json).map(([name, field]) => [unescapeFieldName(name), this.read(field)]),
    );

  #named(name: string): AnyRecord | undefined {
    return this.#records.find((record) => Record.getDescriptiveName(record) === name);
  }

  /** Missing fields get the type's defaults, and fields that the type no longer has are dropped. */
  #record({ '#record': type, ...json }: Readonly<globalThis.Record<string, unknown>>): unknown {
    // The second element distinguishes types with the same name, but only within one process.
    const name = String(Array.isArray(type) ? type[0] : type);
    const fields = this.#fields(json);
    const namedType = this.#named(name);
    // This Record was created by `value`, so it needs no type.
    if (namedType === undefined && name === 'Record') return comparable(fields);
    const template = namedType ?? this.#withFields(Object.keys(fields));
    if (template === undefined) throw unknownType(name);
    const unknownField = Object.keys(fields).find((field) => !template.has(field));
    const missingField = Object.keys(template.toObject()).find(
      (field) => !Object.hasOwn(fields, field),
    );
    if (unknownField !== undefined && missingField !== undefined)
      throw new ModelError(
        `a stored ${name} has the field "${unknownField}", which the model does not have, but no "${missingField}". If the field was renamed, rename it in the stored data. Otherwise, remove it from the stored data.`,
      );
    return template.clear().merge(fields);
  }

  /** The only type with exactly these fields. This finds a type whose name has changed, for example through minification. */
  #withFields(names: readonly string[]): AnyRecord | undefined {
    const matches = this.#records.filter(
      (record) => Object.keys(record.toObject()).toSorted().join() === names.toSorted().join(),
    );
    return matches.length === 1 ? matches[0] : undefined;
  }
}

const unknownType = (name: string): ModelError =>
  new ModelError(
    `the type of the Record ${name} is unknown, because the initial state contains no instance of it. Declare it with records: [${name}].`,
  );

/** Whether a value is a Record with a declared type, as opposed to one that the library's `value` function created. */
export const isTyped = (value: object): value is AnyRecord =>
  Record.isRecord(value) && ownFieldCount(value) === 0;

/** Visits every object in a value, starting with the value itself. */
export function forEachObject(value: unknown, visit: (part: object) => void): void {
  if (!isObject(value)) return;
  visit(value);
  if (value instanceof ProcessId || isRising(value)) return;
  mapChildren(value, (part) => {
    forEachObject(part, visit);
    return part;
  });
}
