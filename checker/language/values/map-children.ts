/** A `map` over every kind of value that a state may contain. Cloning, normalisation and symmetry reduction are built on it. */

import { List, Map, OrderedMap, OrderedSet, Record, Set, Stack } from 'immutable';
import { withGuardOf } from '../model/mutable/class-copies.ts';
import { fieldOfRecord, recordTypeOf } from './record-fields.ts';
import { mapValueFields } from './value.ts';

/**
 * Permutes items whose order has no meaning.
 * @param areFields whether they are the fields of an object, not the members of a set or map
 */
export type Reorder = <Item>(items: readonly Item[], areFields?: boolean) => readonly Item[];

/**
 * Creates a value of the same kind, with `transform` applied to each child and to each key of a map. Collections are rebuilt from scratch in
 * the same order, because Immutable.js keeps a `-0` that is set to `0`.
 * @param value an object or a collection, but neither a process id nor a rising number
 */
export function mapChildren(
  value: object,
  transform: (child: unknown) => unknown,
  reorder = keepOrder,
): object {
  // `map` alone would make an array of the same class and realm.
  if (Array.isArray(value)) return [...value].map(transform);
  if (Object.getPrototypeOf(value) === Object.prototype)
    return mapObject(value, transform, reorder);
  if (Record.isRecord(value))
    return mapValueFields(value, transform) ?? mapRecord(value, transform);
  if (List.isList(value)) return List(value.toArray().map(transform));
  if (OrderedMap.isOrderedMap(value)) return OrderedMap(mapEntries(value.toArray(), transform));
  if (Map.isMap(value)) return Map(mapEntries(reorder(value.toArray()), transform));
  if (OrderedSet.isOrderedSet(value)) return OrderedSet(value.toArray().map(transform));
  if (Set.isSet(value)) return Set(reorder(value.toArray()).map(transform));
  if (Stack.isStack(value)) return Stack(value.toArray().map(transform));
  return mapObject(value, transform, reorder);
}

export const keepOrder: Reorder = (items) => items;

const mapEntries = (
  entries: readonly (readonly [unknown, unknown])[],
  transform: (child: unknown) => unknown,
): [unknown, unknown][] => entries.map(([key, item]) => [transform(key), transform(item)]);

function mapObject(value: object, transform: (child: unknown) => unknown, reorder: Reorder) {
  let copy: { [name: string]: unknown } = {};
  for (const name of reorder(Object.keys(value), true)) {
    const item = transform(Reflect.get(value, name));
    // An assignment would lose a field of this name.
    if (name === '__proto__') copy = { ...copy, [name]: item };
    else copy[name] = item;
  }
  return withGuardOf(value, copy);
}

const mapRecord = (record: Record<object>, transform: (child: unknown) => unknown): object =>
  recordTypeOf(record).fields.reduce(
    (changed, name) => {
      const item = fieldOfRecord(record, name);
      const replacement = transform(item);
      if (Object.is(replacement, item)) return changed;
      // `set` does not replace a -0 with a 0.
      return (replacement === item ? changed.remove(name) : changed).set(name, replacement);
    },
    // The type can be erased: each of the record's own fields gets a replacement of its own value.
    record as Record<{ [field: string]: unknown }>,
  );
