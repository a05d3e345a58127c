/**
 * The core of symmetry reduction: maps all states that differ only by a permutation of interchangeable ids (members) to one representative.
 * A state is a vector of slots, each holding the id of an interned value. A class is a set of such ids, and a split collection has one slot
 * per key.
 */

import { enlarged } from '../../memo/growing-ints.ts';
import type { Permutations } from './permutations.ts';
import type { PermutedSlots } from './permuted-values.ts';
import { Ties } from './ties.ts';

/**
 * Replaces a state with the representative of its orbit under the symmetry group.
 * The members of each class are sorted by signature: an id for a value in which the member itself is marked and all others are replaced by
 * their class. Signatures are invariant under permutation, so the sorted order gives the permutation to apply, and `Ties` breaks ties. This
 * is hot: without ties it only looks up integers, mostly for the first few slots.
 */
export class Canonicalizer {
  /** The size of the stabilizer of the last canonicalized state: the number of permutations that fix it. */
  stabilizer = 1;
  readonly layout: PermutedSlots;
  readonly permutations: Permutations;
  /** For each member, its own slots followed by the unowned slots. */
  readonly #comparedSlots: readonly Int32Array[];
  /** The members, sorted by signature. */
  readonly #order: Int32Array;
  /** The signature of each member in its first slot, which mostly decides the order. */
  readonly #signatures: Int32Array;
  readonly #image: Int32Array;
  /** For each permutation and slot, the slot that its value moves to. The first `#filledCount` permutations are filled in. */
  #targets: Int32Array = new Int32Array(1 << 8);
  /** The inverse of `#targets`. */
  #sources: Int32Array = new Int32Array(1 << 8);
  #filledCount = 0;
  /** The key count of split collections for which `#targets` is valid. */
  #keys = 0;
  /** For each slot, the member that owns it (or -1), and its position among that member's slots. */
  readonly #owner: Int32Array;
  readonly #row: Int32Array;
  /** Undefined if no collection is split. */
  readonly #isSplit: readonly boolean[] | undefined;
  readonly #ties: Ties;

  constructor(layout: PermutedSlots, permutations: Permutations) {
    const { width, columns, split } = layout;
    this.#isSplit = split && Array.from({ length: width }, (_, slot) => split.has(slot));
    this.layout = layout;
    this.permutations = permutations;
    this.#order = new Int32Array(permutations.members.count);
    this.#signatures = new Int32Array(permutations.members.count);
    this.#image = new Int32Array(width);
    this.#owner = new Int32Array(width).fill(-1);
    this.#row = new Int32Array(width);
    columns.forEach((slots, member) => {
      slots.forEach((slot, row) => {
        this.#owner[slot] = member;
        this.#row[slot] = row;
      });
    });
    const common = [...this.#owner.keys()].filter(
      (slot) => this.#owner[slot]! < 0 && !split?.has(slot),
    );
    this.#comparedSlots = columns.map((ownedSlots) => Int32Array.from([...ownedSlots, ...common]));
    this.#ties = new Ties(this);
  }

  /** Replaces a state with its representative, in place. */
  canonicalize(state: Int32Array): void {
    const order = this.#order;
    const signatures = this.#signatures;
    let tied = false;
    for (const { start, end } of this.permutations.members.ranges) {
      for (let member = start; member < end; member++) {
        const signature = this.#firstSignature(state, member);
        let position = member;
        let difference = 1;
        while (position > start) {
          const other = order[position - 1]!;
          difference = signatures[other]! - signature || this.compare(state, other, member);
          if (difference <= 0) break;
          order[position] = order[position - 1]!;
          position--;
        }
        order[position] = member;
        signatures[member] = signature;
        tied ||= difference === 0;
      }
    }
    this.stabilizer = 1;
    if (tied) {
      this.#ties.resolve(state, order);
      return;
    }
    const permutation = this.permutations.numberOf(order);
    if (permutation === 0) return;
    this.imageOf(state, permutation, this.#image);
    for (let slot = 0; slot < this.#image.length; slot++) state[slot] = this.#image[slot]!;
  }

  #firstSignature(state: Int32Array, member: number): number {
    const slots = this.#comparedSlots[member]!;
    if (slots.length === 0) return 0;
    return this.layout.values[slots[0]!]!.signature(state[slots[0]!]!, member);
  }

  /** Writes the permuted state into `into`. */
  imageOf(state: Int32Array, permutation: number, into: Int32Array): void {
    const { values, width } = this.layout;
    const base = this.#targetsOf(permutation);
    const isSplit = this.#isSplit;
    // Most slots of a split collection are empty.
    if (isSplit !== undefined) into.fill(0, 0, width);
    for (let slot = 0; slot < width; slot++)
      if (state[slot] !== 0 || isSplit?.[slot] !== true)
        into[this.#targets[base + slot]!] = values[slot]!.image(state[slot]!, permutation);
  }

  /** Whether a permutation fixes a state. */
  fixes(state: Int32Array, permutation: number): boolean {
    const { values, width } = this.layout;
    const base = this.#targetsOf(permutation);
    for (let slot = 0; slot < width; slot++) {
      const image = values[slot]!.image(state[slot]!, permutation);
      if (image !== state[this.#targets[base + slot]!]) return false;
    }
    return true;
  }

  /** The slot whose value a permutation moves to `slot`. */
  sourceOf(permutation: number, slot: number): number {
    const base = this.#targetsOf(permutation);
    return this.#sources[base + slot]!;
  }

  /** Compares two members by their signatures, first in their own slots and then in the unowned slots. */
  compare(state: Int32Array, a: number, b: number): number {
    const { values } = this.layout;
    const slots = this.#comparedSlots[a]!;
    const others = this.#comparedSlots[b]!;
    for (let row = 0; row < slots.length; row++) {
      const first = values[slots[row]!]!.signature(state[slots[row]!]!, a);
      const second = values[others[row]!]!.signature(state[others[row]!]!, b);
      if (first !== second) return first - second;
    }
    return 0;
  }

  /** The offset of a permutation in `#targets`, filling the table if necessary. */
  #targetsOf(permutation: number): number {
    const { width, split } = this.layout;
    if (split !== undefined && split.keyCounter.count !== this.#keys) {
      this.#keys = split.keyCounter.count;
      this.#filledCount = 0;
    }
    if (this.#filledCount <= permutation) this.#fillTargets(permutation);
    return permutation * width;
  }

  #fillTargets(permutation: number): void {
    const { width } = this.layout;
    for (; this.#filledCount <= permutation; this.#filledCount++) {
      const base = this.#filledCount * width;
      while (base + width > this.#targets.length) {
        this.#targets = enlarged(this.#targets);
        this.#sources = enlarged(this.#sources);
      }
      for (let slot = 0; slot < width; slot++) {
        const target = this.#targetOf(slot, this.#filledCount);
        this.#targets[base + slot] = target;
        this.#sources[base + target] = slot;
      }
    }
  }

  #targetOf(slot: number, permutation: number): number {
    const { columns, split } = this.layout;
    if (split?.has(slot)) return split.targetOf(slot, permutation);
    const owner = this.#owner[slot]!;
    return owner < 0 ? slot : columns[this.permutations.to(permutation, owner)]![this.#row[slot]!]!;
  }
}
