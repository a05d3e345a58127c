/**
 * Applies the reduction by rising numbers (monotonic counters) to a state-machine model, and builds the run-time checks that its actions
 * depend only on the differences between those numbers.
 */

import type { SystemInstance } from '../../../language/model/instance.ts';
import { imagesBySlot } from '../reduction/keyed-fields.ts';
import { Normalisation, shiftedInterner } from '../reduction/rising/normalisation.ts';
import { Normaliser } from '../reduction/rising/normaliser.ts';
import { familyOf, offsetOf, shiftOf } from '../reduction/rising/shifted-values.ts';
import type { SymmetryCheck, TransformedStates } from '../reduction/symmetry-check.ts';
import type { Slots } from '../slots/slots.ts';
import { checkedAction } from './checked-action.ts';
import type { MemoisedAction } from './memoised-action.ts';

export function systemNormalisation(families: readonly string[], { fields }: Slots): Normalisation {
  const images = imagesBySlot(fields, (values) => shiftedInterner(families, values));
  return new Normalisation(families, new Normaliser(families.length, images));
}

/** Builds, for each action, the check that it is equivariant under shifts. */
export const shiftChecks = (
  { name, actions }: SystemInstance,
  subactions: readonly (readonly MemoisedAction[])[],
  transformed: TransformedStates,
  { states, families: { length } }: Normalisation,
): readonly SymmetryCheck[] =>
  actions.map((action, number) =>
    checkedAction(
      `${name}: action "${action.name}"`,
      transformed,
      () => subactions[number]!,
      (shift, slot, id) => {
        const [family, offset] = [familyOf(shift, length), offsetOf(shift, length)];
        const values = states.valuesOf(slot);
        // A number below the offset cannot have been shifted along with the others.
        const wasShifted = values.minOf(id, family) >= offset;
        return [
          slot,
          wasShifted ? values.image(id, shiftOf(family, -offset, length)) : 'not raised',
        ];
      },
    ),
  );
