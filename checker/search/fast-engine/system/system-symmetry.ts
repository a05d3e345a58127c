/**
 * Sets up symmetry reduction for a state-machine model, and the run-time checks that its initial states and actions really treat the
 * symmetric ids equally.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { ModelError } from '../../../language/errors.ts';
import type { SystemAction, SystemInstance } from '../../../language/model/instance.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import { describeAction } from '../../semantics/state-machine.ts';
import { checkEquivariance, type Equivariant } from '../reduction/equivariance.ts';
import { imagesBySlot, requireWholeScalarsets, slotsOf } from '../reduction/keyed-fields.ts';
import { permutedInterner } from '../reduction/symmetry/permuted-interner.ts';
import { permutedKeys } from '../reduction/symmetry/permuted-keys.ts';
import { rename } from '../reduction/symmetry/rename.ts';
import { idPermutationsOf, Symmetry } from '../reduction/symmetry/symmetry.ts';
import type { SymmetryCheck, TransformedStates } from '../reduction/symmetry-check.ts';
import type { Slots } from '../slots/slots.ts';
import { checkedAction } from './checked-action.ts';
import type { MemoisedAction } from './memoised-action.ts';

/** The symmetry of a state-machine model. Each symmetric id owns the slots that are keyed by it. */
export function systemSymmetry(
  { name, symmetricValues }: SystemInstance,
  slots: Slots,
): Symmetry | undefined {
  const { fields, count } = slots;
  const permutations = idPermutationsOf(symmetricValues);
  if (permutations === undefined) return undefined;
  requireWholeScalarsets(name, fields, permutations.domain);
  return new Symmetry(permutations, {
    width: count,
    values: imagesBySlot(fields, (values) => permutedInterner(values, permutations)),
    ownedSlots: permutations.domain.ids.map((id) => slotsOf(id, fields)),
    split: permutedKeys(slots, permutations),
  });
}

/** @throws ModelError if the set of initial states is not closed under permutation */
export function testInitial(
  { name, initial }: SystemInstance,
  slots: Slots,
  symmetry: Symmetry,
): void {
  const vectors = initial.map((state) => Int32Array.from(slots.vectorOf(state)));
  const image = new Int32Array(slots.count);
  const imageOf = (vector: Int32Array, permutation: number): string => {
    symmetry.states.imageOf(vector, permutation, image);
    return image.join();
  };
  const statesUnder = (permutation: number) =>
    [...new Set(vectors.map((vector) => imageOf(vector, permutation)))].sort().join(' ');
  const states = statesUnder(0);
  // The initial states are a constant function, which is equivariant if no permutation changes them.
  const fn: Equivariant<number, string> = {
    evaluate: () => states,
    transformInput: (_, permutation) => permutation,
    transformResult: (_, permutation) => statesUnder(permutation),
    areEqual: (a, b) => a === b,
    locationOf: () => `${name}: initial`,
    formatInput: (permutation) =>
      permutation === 0 ? 'the initial states' : 'the initial states, renamed',
    formatResult: (_, permutation) =>
      permutation === 0 ? initial.map(formatModelValue).join(' and ') : 'not among them',
  };
  checkEquivariance(symmetry, fn, 0);
}

/** Builds, for each action, the check that it is equivariant. A permutation may map it to the same action for another id. */
export function permutationChecks(
  { name, actions }: SystemInstance,
  subactions: readonly (readonly MemoisedAction[])[],
  transformed: TransformedStates,
  { permutations, samples, states }: Symmetry,
): readonly SymmetryCheck[] {
  const numbers = new Map(actions.map((action, number) => [keyOf(action), number]));
  const imageOf = (action: SystemAction, permutation: number): number => {
    const argument = rename(action.argument, (id) => permutations.renameId(permutation, id));
    const number = numbers.get(keyOf({ name: action.name, argument }));
    if (number !== undefined) return number;
    const reason = `${name}: action "${action.name}" is defined for ${formatModelValue(action.argument)}, but not for ${formatModelValue(argument)}, which breaks the declared symmetry`;
    throw new ModelError(
      `${reason}. If that is a mistake, define the action for all of them. Otherwise, remove the symmetry declaration.`,
      { reason },
    );
  };
  return actions.map((action) => {
    const images = new Map(
      [0, ...samples].map((permutation) => [permutation, imageOf(action, permutation)]),
    );
    return checkedAction(
      `${name}: action "${action.name}"`,
      transformed,
      (permutation) =>
        subactions[getOrCreate(images, permutation, () => imageOf(action, permutation))]!,
      (permutation, slot, id) => [
        states.sourceOf(permutation, slot),
        states.layout.values[slot]!.image(id, permutations.inverseOf(permutation)),
      ],
      describeAction(name, action),
    );
  });
}

const keyOf = ({ name, argument }: Pick<SystemAction, 'name' | 'argument'>): string =>
  `${name} ${canonicalKey(argument)}`;
