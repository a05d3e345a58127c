/**
 * Helpers with which the reductions map the fields of a state to the slots of its state vector. A Map keyed by process ids has one slot per
 * key, and a permutation of the processes exchanges these slots.
 */

import type { ProcessId } from '../../../language/values/process-id.ts';
import type { Interner } from '../memo/interner.ts';
import { type Field, toSingleSlot, widthOf } from '../slots/slots.ts';
import type { SymmetricIds } from './symmetry/symmetric-ids.ts';

/** For each slot, the table that maps a value to its transformed value. The slots of a field share one table. */
export const imagesBySlot = <Images>(
  fields: readonly Field[],
  imagesOf: (values: Interner) => Images,
): readonly Images[] =>
  fields.flatMap((field) => Array<Images>(widthOf(field)).fill(imagesOf(field.values)));

/** The slots that are keyed by an id. */
export const slotsOf = (id: ProcessId, fields: readonly Field[]): readonly number[] =>
  fields.flatMap(({ keys, slot }) => {
    const index = keys?.findIndex((key) => String(key) === String(id)) ?? -1;
    return index < 0 ? [] : [slot + index];
  });

/** @throws LayoutChange if a field's keys include only some of a set of interchangeable ids; the field then becomes a single slot */
export function requireWholeScalarsets(
  model: string,
  fields: readonly Field[],
  domain: SymmetricIds,
): void {
  for (const { name, keys = [] } of fields)
    for (const { start, end } of domain.ranges) {
      const all = domain.ids.slice(start, end);
      const present = all.filter((id) => keys.some((key) => String(key) === String(id)));
      if (present.length !== 0 && present.length !== all.length) throw toSingleSlot(model, name);
    }
}
