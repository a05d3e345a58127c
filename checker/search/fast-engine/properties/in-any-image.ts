import { range } from '../../../language/collections.ts';
import type { MemoisedPredicate } from '../memo/memoised-predicate.ts';
import { ImageResults } from '../reduction/symmetry/image-results.ts';
import type { SymmetryCheck, TransformedStates } from '../reduction/symmetry-check.ts';

/**
 * Replaces the test that an invariant or a witness is symmetric, at the same cost: the result is 1 if the predicate returns 1 anywhere in
 * the state's orbit. The predicate may then name processes, as the witnesses for the trigger of a `leadsTo` often do.
 */
export function inAnyImage(
  predicate: MemoisedPredicate,
  tuples: readonly (readonly number[])[],
  states: TransformedStates,
): Pick<SymmetryCheck, 'evaluate' | 'evaluateDirectly' | 'tree'> {
  const results = new ImageResults(states, (image, onRead) =>
    Number(tuples.some((tuple) => predicate.evaluateWithReads(image, tuple, onRead) === 1)),
  );
  const permutations = range(0, states.transforms.samples.length + 1);
  const image = new Int32Array(states.width);
  const matchesUnder = (state: Int32Array, permutation: number) => {
    states.imageOf(state, permutation, image);
    return predicate.evaluateDirectly(image) === 1;
  };
  const isMatch: boolean[] = [];
  return {
    evaluate(state, isStored) {
      const row = results.evaluate(state, isStored);
      isMatch[row] ??= results.rows[row]!.includes(1);
      return Number(isMatch[row]);
    },
    evaluateDirectly: (state) =>
      Number(permutations.some((permutation) => matchesUnder(state, permutation))),
    tree: results.tree,
  };
}
