import { canonicalForm } from '../../../../language/values/canonical.ts';
import type { Reader } from '../memo/components.ts';
import { type Field, type Slots, writeOf } from './slots.ts';
import { trackedCollectionOf } from './tracked-collection.ts';
import { trackedFamilyOf } from './tracked-family.ts';

/** What a transition changes in a state made of slots: each slot, followed by its new id. */
export type Writes = readonly number[];

/**
 * The slots that new values for some fields write. For a keyed field changed key by key these are only the changed keys.
 * @throws ModelError if a field or key does not exist in the initial state.
 */
export function writesOf(slots: Slots, place: string, changes: object, reader?: Reader): Writes {
  let writes: Writes = [];
  for (const name of Object.keys(changes)) {
    const field = slots.fieldNamed(name);
    const value: unknown = Reflect.get(changes, name);
    const ofField =
      field?.split && reader
        ? writesOfSplit(slots, place, field, value, reader)
        : writesOfField(slots, place, name, value);
    writes = writes.length === 0 ? ofField : writes.concat(ofField);
  }
  return writes;
}

function writesOfField(slots: Slots, place: string, name: string, value: unknown): Writes {
  const family = trackedFamilyOf(value);
  // A map that was another field is written as a whole.
  return family === undefined || family.field !== slots.fieldNamed(name)
    ? slots.writes(place, name, value)
    : family.writes();
}

/** Writes only the slots that change. A collection that does not derive from the field therefore reads all its slots. */
function writesOfSplit(slots: Slots, place: string, field: Field, value: unknown, reader: Reader) {
  const tracked = trackedCollectionOf(value);
  const pairs =
    tracked !== undefined && tracked.split === field.split
      ? tracked.changes.map(([key, item]) => writeOf(place, field, [key, item]))
      : pairsOf(slots.writes(place, field.name, value)).slice(0, field.split!.keys.length);
  return pairs
    .filter(([slot, id]) => reader.whole(slot) !== id)
    .sort(([a], [b]) => a - b)
    .flat();
}

/** Each slot that is written, with its new id. */
export function pairsOf(writes: Writes): readonly (readonly [number, number])[] {
  const pairs: [number, number][] = [];
  for (let at = 0; at < writes.length; at += 2) pairs.push([writes[at]!, writes[at + 1]!]);
  return pairs;
}

/** Describes writes for error reports; equal for equal writes. */
export const textOfWrites = (slots: Slots, writes: Writes): string =>
  pairsOf(writes)
    .map(([slot, id]) => {
      // Every slot belongs to a field.
      const field = slots.fields.findLast((one) => one.slot <= slot)!;
      if (field.split !== undefined) {
        const key = JSON.stringify(canonicalForm(field.split.keys[slot - field.slot]));
        return `${field.name} of ${key} = ${id === 0 ? 'nothing' : JSON.stringify(field.values.formOf(id))}`;
      }
      return `${field.name}${field.keys === undefined ? '' : ` of ${field.keys[slot - field.slot]}`} = ${JSON.stringify(field.values.formOf(id))}`;
    })
    .join(', ');
