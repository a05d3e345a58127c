/** The core of symmetry reduction: maps all state vectors that differ only by a permutation of the symmetric ids to one representative. */

import { enlarged } from '../../memo/growing-ints.ts';
import type { Permutations } from './permutations.ts';
import type { PermutedSlots } from './permuted-values.ts';
import { TieBreaker } from './tie-breaker.ts';

/**
 * Replaces a state with the representative of its orbit under the symmetry group.
 * The ids of each scalarset are sorted by signature, which identifies a value in which that id is marked and all others are replaced by
 * their scalarset. Signatures are invariant under permutation, so the sorted order gives the permutation to apply, and `TieBreaker` breaks
 * ties. This is hot: without ties it only looks up integers, mostly for the first few slots.
 */
export class Canonicalizer {
  /** The size of the stabilizer of the last canonicalized state: the number of permutations that fix it. */
  stabilizer = 1;
  /** The permutation that turned the last canonicalized state into its representative. */
  applied = 0;
  readonly layout: PermutedSlots;
  readonly permutations: Permutations;
  /** For each id, its own slots followed by the unowned slots. */
  readonly #comparedSlots: readonly Int32Array[];
  /** The ids, sorted by signature. */
  readonly #order: Int32Array;
  /** The signature of each id in its first slot, which mostly decides the order. */
  readonly #signatures: Int32Array;
  readonly #image: Int32Array;
  /** For each permutation and slot, the slot that its value moves to. The first `#filledCount` permutations are filled in. */
  #destinations: Int32Array = new Int32Array(1 << 8);
  /** The inverse of `#destinations`. */
  #sources: Int32Array = new Int32Array(1 << 8);
  #filledCount = 0;
  /** The key count of split collections for which `#destinations` is valid. */
  #keys = 0;
  /** For each slot, the id that owns it (or -1), and its position among that id's slots. */
  readonly #owner: Int32Array;
  readonly #rank: Int32Array;
  /** Undefined if no collection is split into one slot per key. */
  readonly #isSplit: readonly boolean[] | undefined;
  readonly #ties: TieBreaker;

  constructor(layout: PermutedSlots, permutations: Permutations) {
    const { width, ownedSlots, split } = layout;
    this.#isSplit = split && Array.from({ length: width }, (_, slot) => split.has(slot));
    this.layout = layout;
    this.permutations = permutations;
    this.#order = new Int32Array(permutations.domain.count);
    this.#signatures = new Int32Array(permutations.domain.count);
    this.#image = new Int32Array(width);
    this.#owner = new Int32Array(width).fill(-1);
    this.#rank = new Int32Array(width);
    ownedSlots.forEach((slots, idIndex) => {
      slots.forEach((slot, rank) => {
        this.#owner[slot] = idIndex;
        this.#rank[slot] = rank;
      });
    });
    const common = [...this.#owner.keys()].filter(
      (slot) => this.#owner[slot]! < 0 && !split?.has(slot),
    );
    this.#comparedSlots = ownedSlots.map((slots) => Int32Array.from([...slots, ...common]));
    this.#ties = new TieBreaker(this);
  }

  /** Replaces a state with its representative, in place. */
  canonicalize(state: Int32Array): void {
    const order = this.#order;
    const signatures = this.#signatures;
    let tied = false;
    for (const { start, end } of this.permutations.domain.ranges) {
      for (let idIndex = start; idIndex < end; idIndex++) {
        const signature = this.#firstSignature(state, idIndex);
        let position = idIndex;
        let comparison = 1;
        while (position > start) {
          const other = order[position - 1]!;
          comparison = signatures[other]! - signature || this.compare(state, other, idIndex);
          if (comparison <= 0) break;
          order[position] = order[position - 1]!;
          position--;
        }
        order[position] = idIndex;
        signatures[idIndex] = signature;
        tied ||= comparison === 0;
      }
    }
    this.stabilizer = 1;
    if (tied) {
      this.#ties.resolve(state, order);
      return;
    }
    const permutation = this.permutations.numberOf(order);
    this.applied = permutation;
    if (permutation === 0) return;
    this.imageOf(state, permutation, this.#image);
    for (let slot = 0; slot < this.#image.length; slot++) state[slot] = this.#image[slot]!;
  }

  #firstSignature(state: Int32Array, idIndex: number): number {
    const slots = this.#comparedSlots[idIndex]!;
    if (slots.length === 0) return 0;
    return this.layout.values[slots[0]!]!.signature(state[slots[0]!]!, idIndex);
  }

  /** Writes the permuted state into `into`. */
  imageOf(state: Int32Array, permutation: number, into: Int32Array): void {
    const { values, width } = this.layout;
    const base = this.#offsetOf(permutation);
    const isSplit = this.#isSplit;
    // Most slots of a split collection are empty.
    if (isSplit !== undefined) into.fill(0, 0, width);
    for (let slot = 0; slot < width; slot++)
      if (state[slot] !== 0 || isSplit?.[slot] !== true)
        into[this.#destinations[base + slot]!] = values[slot]!.image(state[slot]!, permutation);
  }

  permuted(state: Int32Array, permutation: number): Int32Array {
    const image = new Int32Array(state.length);
    this.imageOf(state, permutation, image);
    return image;
  }

  /** Whether a permutation fixes a state. */
  fixes(state: Int32Array, permutation: number): boolean {
    const { values, width } = this.layout;
    const base = this.#offsetOf(permutation);
    for (let slot = 0; slot < width; slot++) {
      const image = values[slot]!.image(state[slot]!, permutation);
      if (image !== state[this.#destinations[base + slot]!]) return false;
    }
    return true;
  }

  /** The slot whose value a permutation moves to `slot`. */
  sourceOf(permutation: number, slot: number): number {
    const base = this.#offsetOf(permutation);
    return this.#sources[base + slot]!;
  }

  /** Compares two ids by their signatures, first in their own slots and then in the unowned slots. */
  compare(state: Int32Array, a: number, b: number): number {
    const { values } = this.layout;
    const slots = this.#comparedSlots[a]!;
    const others = this.#comparedSlots[b]!;
    for (let rank = 0; rank < slots.length; rank++) {
      const first = values[slots[rank]!]!.signature(state[slots[rank]!]!, a);
      const second = values[others[rank]!]!.signature(state[others[rank]!]!, b);
      if (first !== second) return first - second;
    }
    return 0;
  }

  /** The offset of a permutation in `#destinations`, filling the table if necessary. */
  #offsetOf(permutation: number): number {
    const { width, split } = this.layout;
    if (split !== undefined && split.keyCounter.count !== this.#keys) {
      this.#keys = split.keyCounter.count;
      this.#filledCount = 0;
    }
    if (this.#filledCount <= permutation) this.#fillDestinations(permutation);
    return permutation * width;
  }

  #fillDestinations(permutation: number): void {
    const { width } = this.layout;
    for (; this.#filledCount <= permutation; this.#filledCount++) {
      const base = this.#filledCount * width;
      while (base + width > this.#destinations.length) {
        this.#destinations = enlarged(this.#destinations);
        this.#sources = enlarged(this.#sources);
      }
      for (let slot = 0; slot < width; slot++) {
        const destination = this.#destinationOf(slot, this.#filledCount);
        this.#destinations[base + slot] = destination;
        this.#sources[base + destination] = slot;
      }
    }
  }

  #destinationOf(slot: number, permutation: number): number {
    const { ownedSlots, split } = this.layout;
    if (split?.has(slot)) return split.destinationOf(slot, permutation);
    const owner = this.#owner[slot]!;
    return owner < 0
      ? slot
      : ownedSlots[this.permutations.to(permutation, owner)]![this.#rank[slot]!]!;
  }
}
