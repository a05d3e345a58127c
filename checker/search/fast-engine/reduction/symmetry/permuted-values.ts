/**
 * The caches that make symmetry reduction fast. For each interned value, they hold its image under each permutation of the symmetric ids,
 * and its signatures, by which those ids are sorted to find a representative state.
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
  /** Whether the value contains any symmetric id. */
  hasSymmetricIds(id: number): boolean;
  /** The id of the permuted value. */
  permuted(id: number, permutation: number): number;
  /** An id for the value with one symmetric id marked and all others replaced by their scalarset. */
  signature(id: number, idIndex: number): number;
}

/** The largest group whose images are stored in a dense array. */
const DENSE = 24;

/** Memoises the permuted images and the signatures of interned values. This is hot: unless a value is new, both are table lookups. */
export class PermutedValues {
  /** Whether each value contains a symmetric id: 0 if unknown, 1 if not, and 2 if so. */
  readonly #hasSymmetricIds = growingInts(1 << 8);
  /** The image plus 1, indexed by id and permutation. Groups larger than `DENSE` use `#sparse` instead. */
  readonly #images = growingInts(1 << 8);
  readonly #sparse = pairTable();
  /** The signature plus 1, indexed by value and symmetric id. */
  readonly #signatures = growingInts(1 << 8);
  readonly #idCount: number;
  readonly #values: Permutable;
  readonly #dense: number;

  constructor(permutations: Permutations, values: Permutable) {
    this.#idCount = permutations.domain.count;
    this.#values = values;
    this.#dense = permutations.domain.groupSize <= DENSE ? permutations.domain.groupSize : 0;
  }

  image(id: number, permutation: number): number {
    if (permutation === 0) return id;
    // This comes first because a second table would cost a second cache miss.
    const dense = this.#dense > 0 ? (this.#images.data[id * this.#dense + permutation] ?? 0) : 0;
    if (dense > 0) return dense - 1;
    if (this.#hasSymmetricIds.data[id] === 1) return id;
    const cached = findPair(this.#sparse, id, permutation);
    return cached >= 0 ? cached : this.#addImage(id, permutation);
  }

  /** Permuting both the value and the marked id leaves the signature unchanged. */
  signature(id: number, idIndex: number): number {
    const cached = this.#signatures.data[id * this.#idCount + idIndex] ?? 0;
    return cached > 0 ? cached - 1 : this.#addSignature(id, idIndex);
  }

  #addImage(id: number, permutation: number): number {
    if (!this.hasSymmetricIds(id)) return id;
    const image = this.#values.permuted(id, permutation);
    if (this.#dense > 0) {
      const index = id * this.#dense + permutation;
      ensureLength(this.#images, index + 1);
      this.#images.data[index] = image + 1;
    } else setPair(this.#sparse, id, permutation, image);
    return image;
  }

  #addSignature(id: number, idIndex: number): number {
    const signature = this.#values.signature(id, idIndex);
    internCounter.count++;
    const index = id * this.#idCount + idIndex;
    ensureLength(this.#signatures, index + 1);
    this.#signatures.data[index] = signature + 1;
    return signature;
  }

  hasSymmetricIds(id: number): boolean {
    ensureLength(this.#hasSymmetricIds, id + 1);
    const flags = this.#hasSymmetricIds.data;
    if (flags[id] === 0) flags[id] = this.#values.hasSymmetricIds(id) ? 2 : 1;
    return flags[id] === 2;
  }
}

/** Describes how permutations act on the slots of a state vector. */
export interface PermutedSlots {
  readonly width: number;
  /** The image table of each slot. */
  readonly values: readonly PermutedValues[];
  /** The slots that each symmetric id owns. All ids of a scalarset own corresponding slots, in the same order. */
  readonly ownedSlots: readonly (readonly number[])[];
  readonly split?: SplitSlots | undefined;
}

/** The slots of split collections, which have one slot per key. No id owns them. */
export interface SplitSlots {
  readonly keyCounter: KeyCounter;
  has(slot: number): boolean;
  /** The slot to which a permutation moves the value of a slot. It may change whenever a key is added. */
  destinationOf(slot: number, permutation: number): number;
}
