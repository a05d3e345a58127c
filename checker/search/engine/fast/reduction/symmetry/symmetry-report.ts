import { range } from '../../../../../language/collections.ts';
import { Asymmetry } from '../../../../../language/errors.ts';
import type { Violation } from '../transformations.ts';
import type { Permutations } from './permutations.ts';

/**
 * Builds the error message for a model function that breaks its declared symmetry. It tries swapping each pair of ids, to name those that
 * the function treats differently.
 * @param isExposedBy whether another permutation also exposes the asymmetry
 */
export function describeAsymmetry(
  permutations: Permutations,
  permutation: number,
  isExposedBy: (permutation: number) => boolean,
): Violation {
  const { members } = permutations;
  const moved = [...members.ids.keys()].filter(
    (member) => permutations.to(permutation, member) !== member,
  );
  const renaming = moved.map(
    (member) =>
      `${members.idOf(member)} is now ${members.idOf(permutations.to(permutation, member))}`,
  );
  const pairs = members.ranges.flatMap(({ start, end }) =>
    pairsOf(start, end).filter((pair) => isExposedBy(permutations.exchange(...pair))),
  );
  const suspects = pairs.length === 0 ? moved : [...new Set(pairs.flat())];
  const common = suspects.filter((member) => pairs.every((pair) => pair.includes(member)));
  const names = suspects.map((member) => String(members.idOf(member)));
  const subject =
    pairs.length > 1 && common.length === 1
      ? `${members.idOf(common[0]!)} specially`
      : `${names.slice(0, -1).join(', ')} and ${names.at(-1)} differently`;
  return {
    fault: `treats ${subject}, which breaks the declared symmetry`,
    how: `renamed (${renaming.join(', ')})`,
    remedy:
      'The second result must equal the first with the ids renamed. Look for code that compares an id with a constant, picks the first id of a list, sorts ids, or puts an id in a string. If the asymmetry is intended, remove the symmetry declaration.',
    ErrorClass: Asymmetry,
  };
}

const pairsOf = (start: number, end: number): readonly (readonly [number, number])[] =>
  range(start, end).flatMap((first) =>
    range(first + 1, end).map((second) => [first, second] as const),
  );
