/**
 * Restores the state object of a `mutableRole` from its snapshot, so that a handler can run on it. `snapshot.ts` defines the format, in
 * which the field `~` is a type tag.
 */

import * as immutable from 'immutable';
import { isHiddenField } from '../../values/json.ts';
import { processesOf } from './call.ts';
import type { ConstantRegistry } from './constants.ts';
import type { KeyPath, ObjectSnapshot, Snapshot, Tagged } from './snapshot.ts';
import { defineField, formatPath, isScalar, reject, snapshotField } from './snapshot.ts';

const HIDDEN = snapshotField('');

/** The snapshot in a result of `Serialiser.record`, whose internal (hidden) fields take precedence over those that properties see. */
export function snapshotInRecord(record: Snapshot): unknown {
  const fields = {};
  for (const name of Object.keys(record)) {
    const hidden = name.startsWith(HIDDEN) && record[name];
    if (Array.isArray(hidden)) defineField(fields, name.slice(HIDDEN.length), hidden[0]);
    else if (!isHiddenField(name) && !Object.hasOwn(fields, name))
      defineField(fields, name, record[name]);
  }
  // `Serialiser.record` has put the header there, if there is one.
  const header = record['~'] as Partial<ObjectSnapshot> | undefined;
  return { '~': 'object', ...header, fields };
}

/** Objects by their formatted paths. */
export type ObjectsByPath = ReadonlyMap<string, object>;

export const byPath = (paths: Iterable<readonly [object, KeyPath]>): ObjectsByPath =>
  new Map(Array.from(paths, ([object, path]) => [formatPath(path), object]));

/** Builds new objects from the snapshot of one state or message. */
export class Deserialiser {
  readonly #paths = new Map<object, KeyPath>();
  readonly #constants: ConstantRegistry;
  /** If not, fields keep the order of the snapshot, which the purity test varies. */
  readonly #isOrdered: boolean;
  /** The objects of a new initial state. Its closures refer to its objects, so these are refilled instead of replaced. */
  readonly #template: ObjectsByPath | undefined;
  /** The objects of a first pass, which is repeated if there are links: a link may come before its target. */
  #firstPass: ObjectsByPath | undefined;
  #hasLinks = false;

  constructor(constants: ConstantRegistry, isOrdered: boolean, template?: ObjectsByPath) {
    this.#constants = constants;
    this.#isOrdered = isOrdered;
    this.#template = template;
  }

  /** Returns the objects with their paths, the root first. */
  deserialise(snapshot: unknown): ReadonlyMap<object, KeyPath> {
    this.#build(snapshot, []);
    if (!this.#hasLinks || this.#firstPass) return this.#paths;
    this.#firstPass = byPath(this.#paths);
    return this.deserialise(snapshot);
  }

  #build(snapshot: unknown, path: KeyPath): unknown {
    if (isScalar(snapshot)) return snapshot;
    const child = (item: unknown, key: unknown) => this.#build(item, [...path, key]);
    if (Array.isArray(snapshot))
      return Object.assign(this.#allocate([], path), snapshot.map(child));
    if (immutable.isSet(snapshot)) return add(this.#allocate(new Set(), path), snapshot.toArray());
    if (immutable.isMap(snapshot)) {
      const map = this.#allocate(new Map(), path);
      snapshot.forEach((item, key) => void add(map, [key, child(item, key)]));
      return map;
    }
    if (immutable.isImmutable(snapshot)) return snapshot;
    // Every other snapshot is an object: either a tagged one, or the fields of a plain object.
    const fields = snapshot as Snapshot;
    const tagged: Tagged = '~' in fields ? (snapshot as Tagged) : { '~': 'object', fields };
    return tagged['~'] === 'object' ? this.#object(tagged, path) : this.#resolve(tagged);
  }

  #resolve(snapshot: Exclude<Tagged, ObjectSnapshot>): unknown {
    if (snapshot['~'] === 'immutable') return snapshot.value;
    if (snapshot['~'] === '-0') return -0;
    if (snapshot['~'] === 'constant') return this.#constants.get(snapshot.key);
    if (snapshot['~'] === 'processes') return processesOf(snapshot.role);
    const path = formatPath(snapshot.path);
    if (snapshot['~'] === 'closure') return this.#template?.get(path);
    this.#hasLinks = true;
    if (this.#firstPass?.has(path) === false)
      reject(`a crash erases state${path}, which is in use.`);
    return this.#firstPass?.get(path);
  }

  #object(
    { class: key, fields, items, order = [], symbols = {} }: ObjectSnapshot,
    path: KeyPath,
  ): object {
    // A class is stored as the key of its prototype.
    const prototype = typeof key === 'string' ? (this.#constants.get(key) as object) : null;
    const created = key === undefined ? {} : create(prototype, items);
    const object = this.#allocate(created, path);
    if (Array.isArray(object)) object.length = Number(items?.[0]);
    add(object, items?.map((item, index) => this.#build(item, [...path, 'items()', index])) ?? []);
    const names = Object.keys(fields);
    for (const name of this.#isOrdered ? new Set([...order, ...names.sort()]) : names) {
      const snapshot = fields[name];
      const value = isScalar(snapshot) ? snapshot : this.#build(snapshot, [...path, name]);
      defineField(object, name, value);
    }
    for (const [name, snapshot] of Object.entries(symbols)) {
      // These names are the keys of symbols.
      const symbol = this.#constants.get(name) as symbol;
      defineField(object, symbol, this.#build(snapshot, [...path, name]));
    }
    return object;
  }

  /** The object to fill: the new one, or an emptied one that something else refers to. */
  #allocate(created: object, path: KeyPath): object {
    const old = (this.#firstPass ?? this.#template)?.get(formatPath(path));
    const object = old && overwrite(old, created) ? old : created;
    this.#paths.set(object, path);
    return object;
  }
}

/** Makes an object equal to a new one, if that is possible. */
function overwrite(old: object, created: object): boolean {
  if (Object.getPrototypeOf(old) !== Object.getPrototypeOf(created)) return false;
  if (old instanceof Uint8Array) {
    if (!(created instanceof Uint8Array) || old.length !== created.length) return false;
    old.set(created);
    return true;
  }
  if (!Object.isExtensible(old)) return false;
  for (const key of Reflect.ownKeys(old)) Reflect.deleteProperty(old, key);
  if (Array.isArray(old)) old.length = 0;
  if (old instanceof Map) Map.prototype.clear.call(old);
  if (old instanceof Set) Set.prototype.clear.call(old);
  if (old instanceof Date) old.setTime(Number(created));
  return true;
}

/** An object of a class, with the contents of a Date or a byte array but without fields or members. */
function create(prototype: object | null, items: readonly unknown[] | undefined): object {
  const instance = Object.create(prototype);
  if (items === undefined) return instance;
  let object: object =
    instance instanceof Map ? new Map() : instance instanceof Set ? new Set() : [];
  if (instance instanceof Date) object = new Date(Number(items[0]));
  if (instance instanceof Uint8Array)
    object = Uint8Array.from(String(items[0]).match(/../g) ?? [], (hex) => Number(`0x${hex}`));
  return Object.setPrototypeOf(object, prototype);
}

/** Adds members to a Set, or alternating keys and values to a Map. A subclass may override the methods. */
function add(collection: object, items: readonly unknown[]): object {
  if (collection instanceof Set) for (const item of items) Set.prototype.add.call(collection, item);
  if (collection instanceof Map)
    for (let index = 0; index < items.length; index += 2)
      Map.prototype.set.call(collection, items[index], items[index + 1]);
  return collection;
}
