/**
 * Converts the state object of a `mutableRole` to the immutable data that properties and diagrams see. Primitives, process ids and rising
 * numbers are unchanged, and the checker's internal fields are omitted.
 */

import { Map as ImmutableMap, Set as ImmutableSet, isImmutable } from 'immutable';
import { isHiddenField } from '../../values/json.ts';
import { asCopyOf, OMITTED } from './class-copies.ts';
import { isScalar } from './snapshot.ts';

/** The lists of processes that contexts have returned, with their roles; null for `peers`. Symmetry could not rename a copy of one. */
export const processLists = new WeakMap<object, string | null>();

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The result has the type `Data`. A function, a list of processes and a reference back to an enclosing object become `OMITTED`. */
export function plainCopyOf(value: unknown, cache = new Map<object, unknown>()): unknown {
  if (isScalar(value) || isImmutable(value)) return value;
  if (typeof value !== 'object' || value === null)
    return typeof value === 'symbol' ? String(value) : OMITTED;
  if (cache.has(value) || processLists.has(value)) return cache.get(value) ?? OMITTED;
  cache.set(value, OMITTED);
  const data = contentsOf(value, (child) => plainCopyOf(child, cache));
  cache.set(value, data);
  return data;
}

type Convert = (child: unknown) => unknown;

function contentsOf(object: object, convert: Convert): unknown {
  const builtIn = builtInContentsOf(object, convert);
  const names = object instanceof Uint8Array ? [] : Object.keys(object);
  const hasFields = names.some((name) => !(Array.isArray(object) && /^\d+$/.test(name)));
  if (builtIn !== undefined && !hasFields && !hasSubclass(object)) return builtIn;
  const record = Object.fromEntries(
    names
      .filter((name) => !isHiddenField(name))
      .map((name) => [name, convert(Reflect.get(object, name))]),
  );
  // A subclass may override any method, so it must not pass for the built-in object.
  if (builtIn !== undefined) record['super'] = builtIn;
  if (object instanceof Uint8Array) record['hex'] = hexOf(object);
  return asCopyOf(object, record);
}

/** The contents of a date or a built-in collection, whatever a subclass overrides; undefined for any other object. */
function builtInContentsOf(object: object, convert: Convert): object | number | undefined {
  if (object instanceof Date) return Date.prototype.getTime.call(object);
  if (object instanceof Map) {
    const entries = [...Map.prototype.entries.call(object)];
    return entries.every(([key]) => isScalar(key))
      ? ImmutableMap(entries.map(([key, item]) => [key, convert(item)]))
      : entries.map(convert);
  }
  if (object instanceof Set) {
    const items = [...Set.prototype.values.call(object)];
    return items.every(isScalar) ? ImmutableSet(items) : items.map(convert);
  }
  return Array.isArray(object) ? [...Array.prototype.values.call(object)].map(convert) : undefined;
}

const BUILT_IN: readonly object[] = [Map.prototype, Set.prototype, Date.prototype];

function hasSubclass(object: object): boolean {
  const prototype = Object.getPrototypeOf(object);
  // The `Array.prototype` of every realm is itself an array.
  return !(Array.isArray(prototype) || BUILT_IN.includes(prototype));
}
