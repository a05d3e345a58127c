/**
 * Converts plain objects and arrays to Immutable.js values and back, so that the linearizability monitor can keep them in sets, which would
 * otherwise compare them by identity.
 */

import { isCollection, Map, Record } from 'immutable';
import { isComparedByIdentity } from '../values/canonical.ts';

interface PlainFields {
  readonly isArray: boolean;
  readonly parts: Map<string, unknown>;
}

/** A plain object or array, as a value that Immutable.js compares structurally. */
const Plain = Record<PlainFields>({ isArray: false, parts: Map() }, 'Plain');

/** Replaces every plain object and array in a value by a record. */
export function toComparable(value: unknown): unknown {
  if (!isComparedByIdentity(value)) return value;
  if (Record.isRecord(value) || isCollection(value)) return mapValues(value, toComparable);
  return Plain({
    isArray: Array.isArray(value),
    parts: Map(Object.entries(Object(value))).map(toComparable),
  });
}

/** The inverse of `toComparable`, up to equality. */
export function fromComparable(value: unknown): unknown {
  if (value instanceof Plain) {
    const { isArray, parts } = value;
    return Object.assign(isArray ? [] : {}, parts.map(fromComparable).toObject());
  }
  return Record.isRecord(value) || isCollection(value) ? mapValues(value, fromComparable) : value;
}

/** A record or a collection with each of its values replaced. The keys of a map are comparable as they are. */
function mapValues(value: object, convert: (child: unknown) => unknown): unknown {
  if (Record.isRecord(value))
    return value.merge(Map(Object.entries(value.toObject())).map(convert));
  return isCollection(value) ? value.map(convert) : value;
}
