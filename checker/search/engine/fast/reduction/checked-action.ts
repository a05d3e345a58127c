import { pairsOf } from '../slots/writes.ts';
import type { MemoisedAction } from '../system/memoised-action.ts';
import { SymmetryCheck, type TransformedStates } from './symmetry-check.ts';

/**
 * Checks that an action of a state-machine model is equivariant.
 * @param partsAfter returns the parts of the action to which a transformation maps this one
 * @param mapBack maps a write of the transformed action back to the original slot and value
 * @param counted see `StateFunction`
 */
export const checkedAction = (
  place: string,
  states: TransformedStates,
  partsAfter: (transform: number) => readonly MemoisedAction[],
  mapBack: (transform: number, slot: number, id: number) => readonly [number, number | string],
  counted?: string,
): SymmetryCheck =>
  new SymmetryCheck(states, {
    place,
    counted,
    isNonEmpty: (state) => partsAfter(0).some((part) => part.ask(state).length > 0),
    result: (image, transform, note) => {
      const alternatives = partsAfter(transform).flatMap((part) => part.askWithReads(image, note));
      const texts = alternatives.map((writes) =>
        pairsOf(writes)
          .filter(([slot, id]) => {
            // Whether a write changes anything depends on the slot's current value.
            note(slot, 0);
            return image[slot] !== id;
          })
          .map(([slot, id]) => mapBack(transform, slot, id))
          .sort(([a], [b]) => a - b)
          .map((written) => written.join('='))
          .join(' '),
      );
      return texts.sort().join(' or ');
    },
  });
