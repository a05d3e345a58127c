/**
 * Serialises the state object of a `mutableRole` to an immutable snapshot (see `snapshot.ts`), which the search can store and compare. It
 * rejects objects that cannot be copied.
 */

import * as immutable from 'immutable';
import { currentInspector } from '../../inspector.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { isHiddenField } from '../../values/json.ts';
import { sortedBy } from '../../values/sort-by-key.ts';
import { asCopyOf, OMITTED } from './class-copies.ts';
import type { ConstantRegistry } from './constants.ts';
import { hexOf, plainCopyOf, processLists } from './plain-data.ts';
import type { KeyPath, ObjectSnapshot, Snapshot, Tagged } from './snapshot.ts';
import {
  defineField,
  formatPath,
  hasIdentity,
  isScalar,
  reject,
  snapshotField,
  USE_REPLAY,
} from './snapshot.ts';

/** Immutable.js orders larger collections by hash, so the purity test could not try other orders. */
const MAX_UNORDERED = 8;

/** The prototypes whose instances have nothing that reflection misses. */
const inspectedPrototypes = new WeakSet<object>([Object.prototype]);

type Root = 'state' | 'message' | 'view' | 'disk';
type Options = { readonly unordered?: boolean; readonly view?: unknown };

/** Takes the snapshot of one state, message or view (the data that a role shows to properties). Only a state can refer to constants. */
export class Serialiser {
  /** Where each object was first met. */
  readonly paths = new Map<object, KeyPath>();
  /** The path in the initial state of a function that `initial` has created. */
  closureAt?: (closure: object, path: KeyPath) => KeyPath | undefined;
  readonly #root: Root;
  readonly #constants: ConstantRegistry;
  readonly #isOrdered: boolean;
  /** Otherwise -0 becomes 0, as in any state. */
  readonly #keepsNegativeZero: boolean;
  /** Whether the snapshot of the current top-level field is also the value that properties see. */
  #isPlainData = true;

  constructor(root: Root, constants: ConstantRegistry, role: Options) {
    this.#root = root;
    this.#constants = constants;
    this.#isOrdered = !role.unordered;
    this.#keepsNegativeZero = role.view === 'object';
  }

  /**
   * The fields of an object as properties see them, and internal (hidden) fields, named `~…`, with whatever that omits.
   * @param durable fields that a crash keeps. They come first, so that they never link to others.
   */
  record(root: object, durable: readonly string[] | 'everything' = []): Snapshot {
    if (immutable.isImmutable(root) || builtInItemsOf(root))
      reject(`a ${this.#root} must be an object with fields. Wrap the collection: { items: … }.`);
    this.#visit(root, []);
    const names = Object.getOwnPropertyNames(root);
    const first = durable === 'everything' ? [] : durable.filter((name) => names.includes(name));
    const header = this.#headerOf(root, this.#root === 'message' ? [] : names, []);
    const record: Record<string, unknown> = header ? { '~': header } : {};
    for (const name of new Set([...first, ...names.toSorted()])) {
      // A crash can keep only a field that exists.
      if (durable === 'everything' || first.includes(name)) record[snapshotField(name)] = null;
      this.#store(record, root, name);
    }
    return asCopyOf(root, record);
  }

  #store(record: Record<string, unknown>, root: object, name: string): void {
    this.#isPlainData = !isHiddenField(name);
    const snapshot = this.#field(root, name, [name]);
    if (this.#isPlainData) return void defineField(record, name, snapshot);
    record[snapshotField(name)] = [snapshot];
    const value = plainCopyOf(Reflect.get(root, name), new Map([[root, OMITTED]]));
    if (!isHiddenField(name)) defineField(record, name, value);
  }

  /** @throws ModelError with the path of a value that cannot be copied */
  serialise(value: unknown, path: KeyPath): unknown {
    if (this.#keepsNegativeZero && Object.is(value, -0)) {
      this.#isPlainData = false;
      return { '~': '-0' };
    }
    if (!hasIdentity(value)) return value;
    const snapshot =
      typeof value === 'symbol'
        ? this.#constant(value)
        : (this.#referenceTo(value, path) ?? this.#copyOf(value, path));
    if (Object.hasOwn(snapshot, '~') || immutable.isOrdered(snapshot)) this.#isPlainData = false;
    return snapshot;
  }

  #constant(value: object | symbol): Tagged {
    return { '~': 'constant', key: this.#constants.keyOf(value) };
  }

  /** The snapshot of an object that is not copied here; undefined for all others. */
  #referenceTo(object: object, path: KeyPath): Tagged | undefined {
    const isState = this.#root === 'state';
    if (immutable.isImmutable(object)) return { '~': 'immutable', value: object };
    const role = processLists.get(object);
    if (role !== undefined) return isState ? { '~': 'processes', role } : undefined;
    if (isState && this.#constants.known.has(object)) return this.#constant(object);
    if (typeof object !== 'function') {
      const target = this.paths.get(object);
      return target && { '~': 'link', path: target };
    }
    const origin = this.closureAt?.(object, path);
    if (!origin) this.#reject(path, 'is a function that a step has created');
    return { '~': 'closure', path: origin };
  }

  #copyOf(object: object, path: KeyPath): object {
    this.#visit(object, path);
    const prototype = Object.getPrototypeOf(object);
    const keys = Reflect.ownKeys(object);
    const isList = Array.isArray(object) && prototype === Array.prototype;
    if (isList && keys.length === object.length + 1 && keys.at(-1) === 'length')
      return object.map((item, index) => this.serialise(item, [...path, index]));
    const hasNoFields = keys.length === 0 && [Map.prototype, Set.prototype].includes(prototype);
    const isCollection = hasNoFields && (object instanceof Map || object instanceof Set);
    if (isCollection && [...object.keys()].every(isScalar)) return this.#collection(object, path);
    const all = object instanceof Uint8Array ? [] : Object.getOwnPropertyNames(object);
    const names = Array.isArray(object) ? all.filter((name) => name !== 'length') : all;
    const header = this.#headerOf(object, names, path);
    const fields = {};
    for (const name of names.toSorted())
      defineField(fields, name, this.#field(object, name, [...path, name]));
    return header || names.some(isHiddenField) ? { '~': 'object', ...header, fields } : fields;
  }

  #visit(object: object, path: KeyPath): void {
    if (currentInspector()?.isProxy(object)) this.#reject(path, 'is a Proxy');
    this.paths.set(object, path);
  }

  #collection(all: Map<unknown, unknown> | Set<unknown>, path: KeyPath): object {
    const isOrdered = all.size > (this.#isOrdered ? 1 : MAX_UNORDERED);
    if (all.size === 0) return all instanceof Set ? immutable.Set() : immutable.Map();
    if (all instanceof Set) return isOrdered ? immutable.OrderedSet(all) : immutable.Set([...all]);
    // The first occurrence of a shared object must not depend on an order that is ignored.
    const keys = isOrdered ? [...all.keys()] : sortedBy(canonicalKey, [...all.keys()]);
    const entry = (key: unknown): [unknown, unknown] => [
      key,
      this.serialise(all.get(key), [...path, key]),
    ];
    return isOrdered ? immutable.OrderedMap(keys.map(entry)) : immutable.Map(keys.map(entry));
  }

  #field(object: object, key: string | symbol, path: KeyPath): unknown {
    const field = Reflect.getOwnPropertyDescriptor(object, key);
    if (field?.enumerable && 'value' in field) return this.serialise(field.value, path);
    return this.#reject(path, 'is a getter or is not enumerable');
  }

  /** All of an object but its fields; undefined for a plain one. */
  #headerOf(
    object: object,
    order: readonly string[],
    path: KeyPath,
  ): Partial<ObjectSnapshot> | undefined {
    const prototype: object | null = Object.getPrototypeOf(object);
    const items = builtInItemsOf(object)?.map((item, index) =>
      this.serialise(item, [...path, 'items()', index]),
    );
    if (prototype && !inspectedPrototypes.has(prototype))
      this.#rejectInternalState(object, items !== undefined, path);
    const symbols = Object.getOwnPropertySymbols(object).map((symbol) => {
      const key = this.#constants.keyOf(symbol);
      return [key, this.#field(object, symbol, [...path, key])];
    });
    const header: { -readonly [Name in keyof ObjectSnapshot]?: ObjectSnapshot[Name] } = {};
    if (prototype !== Object.prototype)
      header.class = prototype && this.#constants.keyOf(prototype);
    if (items) header.items = items;
    if (this.#isOrdered && order.some((name, index) => name < (order[index - 1] ?? '')))
      header.order = order;
    if (symbols.length > 0) header.symbols = Object.fromEntries(symbols);
    return Object.keys(header).length > 0 ? header : undefined;
  }

  /** Looks for state that reflection does not reach, in one instance of each class. */
  #rejectInternalState(object: object, hasItems: boolean, path: KeyPath): void {
    const isOrdinary = hasItems || Object.prototype.toString.call(object) === '[object Object]';
    const slots = currentInspector()?.hiddenSlotsOf(object);
    const hidden = isOrdinary ? slots?.find((slot) => slot.startsWith('#')) : 'internal state';
    if (hidden) this.#reject(path, `is an instance of ${object.constructor.name} with ${hidden}`);
    if (slots) inspectedPrototypes.add(Object.getPrototypeOf(object));
  }

  #reject(path: KeyPath, problem: string): never {
    const remedy = this.#root === 'state' ? USE_REPLAY : `A ${this.#root} must consist of data.`;
    return reject(`${this.#root}${formatPath(path)} ${problem}, so it cannot be copied. ${remedy}`);
  }
}

/** The contents of a built-in object that are in no field; undefined for any other object. */
export function builtInItemsOf(object: object): readonly unknown[] | undefined {
  if (Array.isArray(object)) return [object.length];
  if (object instanceof Map) return [...Map.prototype.entries.call(object)].flat();
  if (object instanceof Set) return [...Set.prototype.values.call(object)];
  if (object instanceof Date) return [object.getTime()];
  return object instanceof Uint8Array ? [hexOf(object)] : undefined;
}
