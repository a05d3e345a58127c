import { ModelError } from '../../../../../language/errors.ts';
import type { SystemAction, SystemInstance } from '../../../../../language/model/instance.ts';
import { canonicalKey } from '../../../../../language/values/canonical-key.ts';
import { readableValue } from '../../../../../language/values/readable.ts';
import { placeOf } from '../../../../semantics/plain-system.ts';
import type { Slots } from '../../slots/slots.ts';
import type { MemoisedAction } from '../../system/memoised-action.ts';
import { checkedAction } from '../checked-action.ts';
import { checkedAnswer } from '../equivariance.ts';
import { imagesBySlot, refuseHalf, slotsOf } from '../keyed-fields.ts';
import type { RenamedStates, SymmetryCheck } from '../symmetry-check.ts';
import { rename } from './rename.ts';
import { renamedInterner } from './renamed-interner.ts';
import { renamedKeys } from './renamed-keys.ts';
import { permutationsOf, Symmetry } from './symmetry.ts';

/** The symmetry of a state-machine model. A member owns the slots that are keyed by its id. */
export function systemSymmetry(
  { name, symmetricValues }: SystemInstance,
  slots: Slots,
): Symmetry | undefined {
  const { fields, count } = slots;
  const permutations = permutationsOf(symmetricValues);
  if (permutations === undefined) return undefined;
  refuseHalf(name, fields, permutations.members);
  return new Symmetry(permutations, {
    width: count,
    values: imagesBySlot(fields, (values) => renamedInterner(values, permutations)),
    columns: permutations.members.ids.map((id) => slotsOf(id, fields)),
    split: renamedKeys(slots, permutations),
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
  const tested = {
    answerTo: (permutation: number) =>
      [...new Set(vectors.map((vector) => imageOf(vector, permutation)))].sort().join(' '),
    changedInput: (_: number, permutation: number) => permutation,
    changedAnswer: (states: string) => states,
    keyOf: (states: string) => states,
    placeOf: () => `${name}: initial`,
    inputText: (permutation: number) =>
      permutation === 0 ? 'the initial states' : 'the initial states, renamed',
    answerText: (_: string, permutation: number) =>
      permutation === 0 ? initial.map(canonicalKey).join(' and ') : 'not among them',
  };
  checkedAnswer(symmetry, tested, 0);
}

/** Builds, for each action, the check that it is equivariant. A permutation may map it to the same action for another member. */
export function renamingChecks(
  { name, actions }: SystemInstance,
  parts: readonly (readonly MemoisedAction[])[],
  renamed: RenamedStates,
  { permutations, samples, states }: Symmetry,
): readonly SymmetryCheck[] {
  const numbers = new Map(actions.map((action, number) => [keyOf(action), number]));
  const imageOf = (action: SystemAction, permutation: number): number => {
    const member = rename(action.member, (id) => permutations.newName(permutation, id));
    const number = numbers.get(keyOf({ name: action.name, member }));
    if (number !== undefined) return number;
    throw new ModelError(
      `${name}: action "${action.name}" may be taken for ${readableValue(action.member)}, but not for ${readableValue(member)}, though symmetric. Take it for all, or declare no symmetry.`,
    );
  };
  return actions.map((action) => {
    const images = new Map([0, ...samples].map((one) => [one, imageOf(action, one)]));
    return checkedAction(
      `${name}: action "${action.name}"`,
      renamed,
      (permutation) => parts[images.get(permutation) ?? imageOf(action, permutation)]!,
      (permutation, slot, id) => [
        states.sourceOf(permutation, slot),
        states.layout.values[slot]!.image(id, permutations.inverseOf(permutation)),
      ],
      placeOf(name, action),
    );
  });
}

const keyOf = ({ name, member }: { readonly name: string; readonly member: unknown }): string =>
  `${name} ${canonicalKey(member)}`;
