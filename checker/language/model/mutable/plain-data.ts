/**
 * Converts the state object of a `mutableRole` to the immutable data that properties and diagrams see. Primitives, process ids and rising
 * numbers are unchanged, and the checker's internal fields are omitted.
 */

import { Map as ImmutableMap, Set as ImmutableSet, isImmutable } from 'immutable';
import { isHiddenField } from '../../values/json.ts';
import { originalPrototypes } from '../../values/watch-fields.ts';
import { isScalar } from './snapshot.ts';

/** The lists of processes that contexts have returned, with their roles; null for `peers`. Symmetry could not rename a copy of one. */
export const processLists = new WeakMap<object, string | null>();

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The result has the type `Data`. A reference back to an enclosing object becomes undefined. */
export function toPlainData(value: unknown, cache = new Map<object, unknown>()): unknown {
  if (isScalar(value) || isImmutable(value)) return value;
  if (typeof value !== 'object' || value === null)
    return typeof value === 'symbol' ? String(value) : undefined;
  if (cache.has(value) || processLists.has(value)) return cache.get(value);
  cache.set(value, undefined);
  const data = contentsOf(value, (child) => toPlainData(child, cache));
  cache.set(value, data);
  return data;
}

type Convert = (child: unknown) => unknown;

function contentsOf(object: object, convert: Convert): unknown {
  if (object instanceof Uint8Array) return { hex: hexOf(object) };
  const members = membersOf(object, convert);
  const fields = Object.entries(object).filter(
    ([name]) => !(Array.isArray(object) && /^\d+$/.test(name)),
  );
  if (members && fields.length === 0 && !hasSubclass(object)) return members;
  const record = Object.fromEntries(
    fields
      .filter(([name, child]) => typeof child !== 'function' && !isHiddenField(name))
      .map(([name, child]) => [name, convert(child)]),
  );
  // A subclass may override any method, so it must not pass for the built-in collection.
  if (members) record['super'] = members;
  if (object instanceof Date) record['time'] = object.getTime();
  originalPrototypes.set(record, Object.getPrototypeOf(object));
  return record;
}

/** The contents of a built-in collection, whatever a subclass overrides; undefined for any other object. */
function membersOf(object: object, convert: Convert): object | undefined {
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

function hasSubclass(collection: object): boolean {
  const prototype = Object.getPrototypeOf(collection);
  // The `Array.prototype` of every realm is itself an array.
  return !(Array.isArray(prototype) || prototype === Map.prototype || prototype === Set.prototype);
}
