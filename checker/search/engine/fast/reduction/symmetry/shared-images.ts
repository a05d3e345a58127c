/** Caches the results (images) of permuting the symmetric ids (members) in interned values, for symmetry reduction. */

import { canonicalKey } from '../../../../../language/values/canonical-key.ts';
import type { Permutations } from './permutations.ts';

/** A value as an image of the first value of its orbit that was seen. */
interface Origin {
  /** The image of each member of that first value. */
  readonly members: readonly number[];
  /** The known values of the orbit, by their `members`. */
  readonly orbit: Map<string, number>;
}

/**
 * Avoids building the same image twice. An image depends only on the images of the members that occur in the value, and all values of an
 * orbit have the same images, so 120 permutations of a value with one member take 5 renamings for the whole orbit instead of 600.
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

  hasMembers(id: number): boolean {
    return this.#originOf(id).members.length > 0;
  }

  image(id: number, permutation: number): number {
    const { members, orbit } = this.#originOf(id);
    let key = '';
    for (const member of members)
      key += String.fromCharCode(this.#permutations.to(permutation, member));
    const cached = orbit.get(key);
    if (cached !== undefined) return cached;
    const image = this.#build(id, permutation);
    if (image < 0) return image;
    orbit.set(key, image);
    if (!this.#origins.has(image)) {
      const moved = members.map((member) => this.#permutations.to(permutation, member));
      this.#origins.set(image, { members: moved, orbit });
    }
    return image;
  }

  #originOf(id: number): Origin {
    const cached = this.#origins.get(id);
    if (cached !== undefined) return cached;
    const key = canonicalKey(this.#valueOf(id));
    const members = this.#permutations.members.inKey(key);
    const origin = { members, orbit: new Map([[String.fromCharCode(...members), id]]) };
    this.#origins.set(id, origin);
    return origin;
  }
}
