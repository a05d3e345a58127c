/**
 * The caches that make symmetry reduction fast. For each interned value, they hold its image under each permutation of the symmetric ids
 * (members), and its signatures, by which the members are sorted to find a representative state.
 */

import type { KeyCounter } from '../../memo/components.ts';
import { ensureLength, growingInts } from '../../memo/growing-ints.ts';
import { internCounter } from '../../memo/intern-counter.ts';
import * as pairTables from '../../memo/pair-table.ts';
import type { Permutations } from './permutations.ts';

// Local constants are faster in a hot loop than imported bindings, which are resolved on every use.
const { findPair, pairTable, setPair } = pairTables;

/** The computations that `PermutedValues` memoises. */
export interface Permutable {
  /** Whether the value contains any member. */
  hasMembers(id: number): boolean;
  /** The id of the permuted value. */
  permuted(id: number, permutation: number): number;
  /** An id for the value with one member marked and all others replaced by their class. */
  signature(id: number, member: number): number;
}

/** The largest group whose images are stored in a dense array. */
const DENSE = 24;

/** Memoises the permuted images and the signatures of interned values. This is hot: unless a value is new, both are table lookups. */
export class PermutedValues {
  /** Whether each value contains a member: 0 if unknown, 1 if not, and 2 if so. */
  readonly #hasMembers = growingInts(1 << 8);
  /** The image plus 1, indexed by id and permutation. Groups larger than `DENSE` use `#sparse` instead. */
  readonly #images = growingInts(1 << 8);
  readonly #sparse = pairTable();
  /** The signature plus 1, indexed by id and member. */
  readonly #signatures = growingInts(1 << 8);
  readonly #members: number;
  readonly #values: Permutable;
  readonly #dense: number;

  constructor(permutations: Permutations, values: Permutable) {
    this.#members = permutations.members.count;
    this.#values = values;
    this.#dense =
      permutations.members.permutations <= DENSE ? permutations.members.permutations : 0;
  }

  image(id: number, permutation: number): number {
    if (permutation === 0) return id;
    // This comes first because a second table would cost a second cache miss.
    const dense = this.#dense > 0 ? (this.#images.data[id * this.#dense + permutation] ?? 0) : 0;
    if (dense > 0) return dense - 1;
    if (this.#hasMembers.data[id] === 1) return id;
    const cached = findPair(this.#sparse, id, permutation);
    return cached >= 0 ? cached : this.#addImage(id, permutation);
  }

  /** Permuting both the value and the member leaves the signature unchanged. */
  signature(id: number, member: number): number {
    const cached = this.#signatures.data[id * this.#members + member] ?? 0;
    return cached > 0 ? cached - 1 : this.#addSignature(id, member);
  }

  #addImage(id: number, permutation: number): number {
    if (!this.hasMembers(id)) return id;
    const image = this.#values.permuted(id, permutation);
    if (this.#dense > 0) {
      const index = id * this.#dense + permutation;
      ensureLength(this.#images, index + 1);
      this.#images.data[index] = image + 1;
    } else setPair(this.#sparse, id, permutation, image);
    return image;
  }

  #addSignature(id: number, member: number): number {
    const signature = this.#values.signature(id, member);
    internCounter.count++;
    const index = id * this.#members + member;
    ensureLength(this.#signatures, index + 1);
    this.#signatures.data[index] = signature + 1;
    return signature;
  }

  hasMembers(id: number): boolean {
    ensureLength(this.#hasMembers, id + 1);
    const flags = this.#hasMembers.data;
    if (flags[id] === 0) flags[id] = this.#values.hasMembers(id) ? 2 : 1;
    return flags[id] === 2;
  }
}

/** Describes how permutations act on the slots of a state vector. */
export interface PermutedSlots {
  readonly width: number;
  /** The image table of each slot. */
  readonly values: readonly PermutedValues[];
  /** The slots that each member owns. All members of a class own corresponding slots, in the same order. */
  readonly columns: readonly (readonly number[])[];
  readonly split?: SplitSlots | undefined;
}

/** The slots of split collections, which have one slot per key. No member owns them. */
export interface SplitSlots {
  readonly keyCounter: KeyCounter;
  has(slot: number): boolean;
  /** The slot to which a permutation moves the value of a slot. It may change whenever a key is added. */
  targetOf(slot: number, permutation: number): number;
}
