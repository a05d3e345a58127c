import type { Slots } from '../../slots/slots.ts';
import type { Permutations } from './permutations.ts';
import type { SplitSlots } from './permuted-values.ts';
import { rename } from './rename.ts';

/**
 * Extends symmetry reduction to collections that are split into one slot of the state vector per key. A permutation of process ids moves a
 * key's item to the slot of the permuted key, so this makes every new key claim slots for its whole orbit.
 */
export function permutedKeys(
  { fields, keyCounter }: Slots,
  permutations: Permutations,
): SplitSlots | undefined {
  const imageOf = (key: unknown, permutation: number) =>
    rename(key, (id) => permutations.renameId(permutation, id));
  const owners = fields.flatMap(({ slot, split }) => {
    if (split === undefined) return [];
    split.orbitOf = (key) => permutations.samples.map((permutation) => imageOf(key, permutation));
    // The index of each key's image, by permutation. Every new key makes the canonicalizer ask for all of them again.
    const images = Array.from({ length: split.capacity }, (): number[] => []);
    const owner = { slot, split, images };
    return Array.from({ length: split.capacity }, (_, index) => [slot + index, owner] as const);
  });
  const bySlot = new Map(owners);
  if (bySlot.size === 0) return undefined;
  return {
    keyCounter,
    has: (slot) => bySlot.has(slot),
    destinationOf(slot, permutation) {
      const { slot: first, split, images } = bySlot.get(slot)!;
      if (slot - first >= split.keys.length) return slot;
      const known = images[slot - first]!;
      known[permutation] ??= split.indexOf(imageOf(split.keys[slot - first], permutation));
      return first + known[permutation];
    },
  };
}
