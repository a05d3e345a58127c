/**
 * Converts the state object of a `mutableRole` to the immutable data that properties and diagrams see. Primitives, process ids and rising
 * numbers are unchanged, and the checker's internal fields are omitted.
 */

import { Map as ImmutableMap, Set as ImmutableSet, isImmutable } from 'immutable';
import { isHiddenField } from '../../values/json.ts';
import { isScalar } from './snapshot.ts';

/** The lists of processes that contexts have returned, with their roles; null for `peers`. Symmetry could not rename a copy of one. */
export const processLists = new WeakMap<object, string | null>();

/** The prototype of the object behind each converted one, so that a property that reads a getter or a method can be rejected. */
export const originalPrototypes = new WeakMap<object, object | null>();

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

function contentsOf(object: object, convert: (child: unknown) => unknown): unknown {
  if (object instanceof Uint8Array) return { hex: hexOf(object) };
  if (object instanceof Date) return { time: object.getTime() };
  if (object instanceof Map && [...object.keys()].every(isScalar))
    return ImmutableMap([...object].map(([key, item]) => [key, convert(item)]));
  if (object instanceof Set && [...object].every(isScalar)) return ImmutableSet(object);
  if (Array.isArray(object) || object instanceof Map || object instanceof Set)
    return [...object].map(convert);
  const fields = Object.entries(object).filter(
    ([name, child]) => typeof child !== 'function' && !isHiddenField(name),
  );
  const record = Object.fromEntries(fields.map(([name, child]) => [name, convert(child)]));
  originalPrototypes.set(record, Object.getPrototypeOf(object));
  return record;
}
