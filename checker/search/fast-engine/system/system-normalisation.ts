/**
 * Applies the reduction by rising numbers (monotonic counters) to a state-machine model, and builds the run-time checks that its actions
 * depend only on the differences between those numbers.
 */

import type { SystemInstance } from '../../../language/model/instance.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { imagesBySlot } from '../reduction/keyed-fields.ts';
import { Normalisation, shiftedInterner } from '../reduction/rising/normalisation.ts';
import { Normaliser } from '../reduction/rising/normaliser.ts';
import { familiesOf } from '../reduction/rising/range-bounds.ts';
import { RisingTables } from '../reduction/rising/rising-tables.ts';
import type { SymmetryCheck, TransformedStates } from '../reduction/symmetry-check.ts';
import type { Slots } from '../slots/slots.ts';
import { checkedAction } from './checked-action.ts';
import type { MemoisedAction } from './memoised-action.ts';

export function systemNormalisation(
  configuration: Configuration,
  { fields }: Slots,
): Normalisation {
  const tables = new RisingTables(familiesOf(configuration));
  const images = imagesBySlot(fields, (values) => shiftedInterner(tables, values));
  return new Normalisation(new Normaliser(configuration, tables, images));
}

/** Builds, for each action, the check that it is equivariant under shifts. */
export const shiftChecks = (
  { name, actions }: SystemInstance,
  subactions: readonly (readonly MemoisedAction[])[],
  transformed: TransformedStates,
  { states }: Normalisation,
): readonly SymmetryCheck[] =>
  actions.map((action, number) =>
    checkedAction(
      `${name}: action "${action.name}"`,
      transformed,
      () => subactions[number]!,
      (shift, slot, id, original) => [
        slot,
        shiftBack(states, shift, slot, id, original) ?? 'not raised',
      ],
    ),
  );

/** Undoes a shift in a value that an action wrote in the image of `original`; undefined if it cannot have been shifted with that state. */
function shiftBack(
  states: Normaliser,
  shift: number,
  slot: number,
  id: number,
  original: Int32Array,
): number | undefined {
  const { tables } = states;
  const { family, offset, map, parts } = tables.shiftAt(shift);
  if (parts)
    return parts.reduce<number | undefined>(
      (back, part) => (back === undefined ? back : shiftBack(states, part, slot, back, original)),
      id,
    );
  const values = states.valuesOf(slot);
  if (offset !== undefined)
    return values.numbersOf(id, family).min >= offset
      ? values.image(id, tables.shiftBy(family, -offset))
      : undefined;
  const { numbers } = states.numbersIn(original, family);
  const back = values.image(id, tables.shiftBetween(family, numbers.map(map), numbers));
  return values.image(back, shift) === id ? back : undefined;
}
