/** A `map` over every kind of value that a state may contain. Cloning, normalisation and symmetry reduction are built on it. */

import { List, Map, OrderedMap, OrderedSet, Record, Set, Stack } from 'immutable';
import { fieldOfRecord, recordTypeOf } from './record-fields.ts';
import { mapValueFields } from './value.ts';

/**
 * Permutes items whose order has no meaning.
 * @param areFields whether they are the fields of an object, not the members of a set or map
 */
export type Reorder = <Item>(items: readonly Item[], areFields?: boolean) => readonly Item[];

/**
 * Creates a value of the same kind, with `transform` applied to each part and to each key of a map. Collections are rebuilt from scratch in
 * the same order, because Immutable.js keeps a `-0` that is set to `0`.
 * @param value an object or a collection, but neither a process id nor a rising number
 */
export function mapParts(
  value: object,
  change: (part: unknown) => unknown,
  reordered = asGiven,
): object {
  // `map` alone would make an array of the same class and realm.
  if (Array.isArray(value)) return [...value].map(change);
  if (Object.getPrototypeOf(value) === Object.prototype)
    return objectWithParts(value, change, reordered);
  if (Record.isRecord(value))
    return mapValueFields(value, change) ?? recordWithParts(value, change);
  if (List.isList(value)) return List(value.toArray().map(change));
  if (OrderedMap.isOrderedMap(value)) return OrderedMap(changedEntries(value.toArray(), change));
  if (Map.isMap(value)) return Map(changedEntries(reordered(value.toArray()), change));
  if (OrderedSet.isOrderedSet(value)) return OrderedSet(value.toArray().map(change));
  if (Set.isSet(value)) return Set(reordered(value.toArray()).map(change));
  if (Stack.isStack(value)) return Stack(value.toArray().map(change));
  return objectWithParts(value, change, reordered);
}

const asGiven: Reorder = (items) => items;

const changedEntries = (
  entries: readonly (readonly [unknown, unknown])[],
  change: (part: unknown) => unknown,
): [unknown, unknown][] => entries.map(([key, item]) => [change(key), change(item)]);

function objectWithParts(value: object, change: (part: unknown) => unknown, reordered: Reorder) {
  let copy: { [name: string]: unknown } = {};
  for (const name of reordered(Object.keys(value), true)) {
    const item = change(Reflect.get(value, name));
    // An assignment would lose a field of this name.
    if (name === '__proto__') copy = { ...copy, [name]: item };
    else copy[name] = item;
  }
  return copy;
}

const recordWithParts = (record: Record<object>, change: (part: unknown) => unknown): object =>
  recordTypeOf(record).fields.reduce(
    (changed, name) => {
      const item = fieldOfRecord(record, name);
      const other = change(item);
      if (Object.is(other, item)) return changed;
      // `set` does not replace a -0 with a 0.
      return (other === item ? changed.remove(name) : changed).set(name, other);
    },
    // The type can be erased: each of the record's own fields gets a replacement of its own value.
    record as Record<{ [field: string]: unknown }>,
  );
