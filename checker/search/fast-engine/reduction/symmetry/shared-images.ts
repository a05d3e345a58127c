/** Caches the results of permuting the symmetric ids in interned values, for symmetry reduction. */

import { getOrCreate } from '../../../../language/collections.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import type { Permutations } from './permutations.ts';

/** A value as an image of the first value of its orbit that was seen. */
interface Origin {
  /** The image of each symmetric id in that first value. */
  readonly idIndices: readonly number[];
  /** The known values of the orbit, by their `idIndices`. */
  readonly orbit: Map<string, number>;
}

/**
 * Avoids building the same image twice. An image depends only on the images of the symmetric ids that occur in the value, and all values of
 * an orbit have the same images, so 120 permutations of a value with one such id take 5 renamings for the whole orbit instead of 600.
 */
export class SharedImages {
  readonly #permutations: Permutations;
  readonly #valueOf: (id: number) => unknown;
  readonly #build: (id: number, permutation: number) => number;
  readonly #origins = new Map<number, Origin>();

  /** @param build returns the id of an image, or a negative number if it has none */
  constructor(
    permutations: Permutations,
    lookUp: (id: number) => unknown,
    build: (id: number, permutation: number) => number,
  ) {
    this.#permutations = permutations;
    this.#valueOf = lookUp;
    this.#build = build;
  }

  hasSymmetricIds(id: number): boolean {
    return this.#originOf(id).idIndices.length > 0;
  }

  image(id: number, permutation: number): number {
    const { idIndices, orbit } = this.#originOf(id);
    let key = '';
    for (const idIndex of idIndices)
      key += String.fromCharCode(this.#permutations.to(permutation, idIndex));
    const cached = orbit.get(key);
    if (cached !== undefined) return cached;
    const image = this.#build(id, permutation);
    if (image < 0) return image;
    orbit.set(key, image);
    if (!this.#origins.has(image)) {
      const moved = idIndices.map((idIndex) => this.#permutations.to(permutation, idIndex));
      this.#origins.set(image, { idIndices: moved, orbit });
    }
    return image;
  }

  #originOf(id: number): Origin {
    return getOrCreate(this.#origins, id, () => {
      const idIndices = this.#permutations.domain.inKey(canonicalKey(this.#valueOf(id)));
      return { idIndices, orbit: new Map([[String.fromCharCode(...idIndices), id]]) };
    });
  }
}
