/**
 * Converts the state object of a `mutableRole` to the immutable data that properties and diagrams see. Atoms (primitives, process ids and
 * rising numbers) are unchanged, and the checker's internal (hidden) fields are omitted.
 */

import { Map as ImmutableMap, Set as ImmutableSet, isImmutable } from 'immutable';
import { isHiddenField } from '../../values/shape.ts';
import { isAtom } from './frozen-json.ts';

/** The lists of processes that contexts have returned, with their roles; null for `peers`. Symmetry could not rename a copy of one. */
export const processLists = new WeakMap<object, string | null>();

/** The prototype of the object behind each converted one, so that a property that reads a getter or a method can be rejected. */
export const originalPrototypes = new WeakMap<object, object | null>();

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The result has the type `Data`. A reference back to an enclosing object becomes undefined. */
export function toPlainData(value: unknown, converted = new Map<object, unknown>()): unknown {
  if (isAtom(value) || isImmutable(value)) return value;
  if (typeof value !== 'object' || value === null)
    return typeof value === 'symbol' ? String(value) : undefined;
  if (converted.has(value) || processLists.has(value)) return converted.get(value);
  converted.set(value, undefined);
  const data = contentsOf(value, (part) => toPlainData(part, converted));
  converted.set(value, data);
  return data;
}

function contentsOf(live: object, convert: (part: unknown) => unknown): unknown {
  if (live instanceof Uint8Array) return { hex: hexOf(live) };
  if (live instanceof Date) return { time: live.getTime() };
  if (live instanceof Map && [...live.keys()].every(isAtom))
    return ImmutableMap([...live].map(([key, item]) => [key, convert(item)]));
  if (live instanceof Set && [...live].every(isAtom)) return ImmutableSet(live);
  if (Array.isArray(live) || live instanceof Map || live instanceof Set)
    return [...live].map(convert);
  const fields = Object.entries(live).filter(
    ([name, part]) => typeof part !== 'function' && !isHiddenField(name),
  );
  const record = Object.fromEntries(fields.map(([name, part]) => [name, convert(part)]));
  originalPrototypes.set(record, Object.getPrototypeOf(live));
  return record;
}
