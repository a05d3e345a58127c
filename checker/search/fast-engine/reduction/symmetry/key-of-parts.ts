import { componentIn, fieldIn, idOfRead, packRead } from '../../memo/decision-tree.ts';
import type { StateImages } from '../transformations.ts';

/**
 * Identifies the image of some parts of a state by the places to which a permutation moves them, and their values there. A function that
 * reads few parts therefore has a small orbit, however large that of the whole state is.
 * @param reads the parts, as reads of the original state
 * @param inverse the inverse of the permutation that gave `image`
 */
export function keyOfParts(
  states: StateImages,
  reads: Iterable<number>,
  image: Int32Array,
  inverse: number,
): string {
  const { components } = states;
  const moved = Int32Array.from(reads, (read) =>
    packRead(states.sourceOf(inverse, componentIn(read)), fieldIn(read)),
  );
  // A function may read the slot of a new key where it read nothing before.
  const parts = [components.keyCounter?.count ?? 0];
  for (const read of moved.sort()) {
    if (fieldIn(read) > 0)
      components.storeField(components.idOf(image, 0, componentIn(read)), fieldIn(read));
    parts.push(read, idOfRead(components, image, read));
  }
  return parts.join();
}
