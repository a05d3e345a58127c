import { getOrCreate } from '../../../../language/collections.ts';
import type { Json } from '../../../../language/values/canonical.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import { hashOfString } from '../../memo/hash.ts';
import type { Interner } from '../../memo/interner.ts';
import type { Permutations } from './permutations.ts';
import { PermutedValues } from './permuted-values.ts';
import { permutedKey, rename } from './rename.ts';

/**
 * Prepares a table of interned values for symmetry reduction. For each value it caches the images under permutations, and the signatures by
 * which the symmetric ids are sorted: the value with one id marked and the others made anonymous.
 */
export function permutedInterner(interner: Interner, permutations: Permutations): PermutedValues {
  const { domain } = permutations;
  const signatures = new Map<string, number>();
  /** The last parsed value is cached, because the signatures of a value are requested consecutively. */
  let last: { readonly id: number; readonly json: Json } | undefined;
  /** Serialises a value with every id replaced by the result of `nameOf`. */
  const serialiseWith = (id: number, nameOf: (idIndex: number) => string): string => {
    if (last?.id !== id) last = { id, json: JSON.parse(canonicalKey(interner.valueOf(id))) };
    return permutedKey(last.json, (name) => {
      const idIndex = domain.numberOf(name);
      return idIndex === undefined ? undefined : nameOf(idIndex);
    });
  };
  return new PermutedValues(permutations, {
    hasSymmetricIds: (id) => domain.inKey(canonicalKey(interner.valueOf(id))).length > 0,
    permuted: (id, permutation) =>
      interner.idOf(
        rename(interner.valueOf(id), (processId) => permutations.renameId(permutation, processId)),
      ),
    signature: (id, idIndex) => {
      const key = serialiseWith(id, (other) =>
        other === idIndex ? '=' : `~${domain.scalarsetOf(other)}`,
      );
      return (
        permutations.sharedOrder?.rankOf(hashOfString(key)) ??
        getOrCreate(signatures, key, () => signatures.size)
      );
    },
  });
}
