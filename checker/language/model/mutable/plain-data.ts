import { Map as ImmutableMap, Set as ImmutableSet, isImmutable } from 'immutable';
import { isHiddenField } from '../../values/shape.ts';
import { isAtom } from './form.ts';

/** The lists of processes that contexts have returned, with their roles; null for `peers`. Symmetry could not rename a copy of one. */
export const processLists = new WeakMap<object, string | null>();

/** The prototype of the live object that each shown object stands for. */
export const originalPrototypes = new WeakMap<object, object | null>();

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** A live value as properties and diagrams see it: see `Data`. A reference back to an enclosing object is undefined. */
export function toPlainData(value: unknown, done = new Map<object, unknown>()): unknown {
  if (isAtom(value) || isImmutable(value)) return value;
  if (typeof value !== 'object' || value === null)
    return typeof value === 'symbol' ? String(value) : undefined;
  if (done.has(value) || processLists.has(value)) return done.get(value);
  done.set(value, undefined);
  return done
    .set(
      value,
      contentsOf(value, (part) => toPlainData(part, done)),
    )
    .get(value);
}

function contentsOf(live: object, show: (part: unknown) => unknown): unknown {
  if (live instanceof Uint8Array) return { hex: hexOf(live) };
  if (live instanceof Date) return { time: live.getTime() };
  if (live instanceof Map && [...live.keys()].every(isAtom))
    return ImmutableMap([...live].map(([key, item]) => [key, show(item)]));
  if (live instanceof Set && [...live].every(isAtom)) return ImmutableSet(live);
  if (Array.isArray(live) || live instanceof Map || live instanceof Set) return [...live].map(show);
  const fields = Object.entries(live).filter(
    ([name, part]) => typeof part !== 'function' && !isHiddenField(name),
  );
  const record = Object.fromEntries(fields.map(([name, part]) => [name, show(part)]));
  originalPrototypes.set(record, Object.getPrototypeOf(live));
  return record;
}
