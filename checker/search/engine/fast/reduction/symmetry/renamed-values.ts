import type { KeyCounter } from '../../memo/components.ts';
import { growingInts, widen } from '../../memo/growing-ints.ts';
import { internCounter } from '../../memo/intern-counter.ts';
import * as pairTables from '../../memo/pair-table.ts';
import type { Permutations } from './permutations.ts';

// Local constants: an imported binding is read anew at each use in a hot loop.
const { findPair, pairTable, setPair } = pairTables;

/** Computes on values what `RenamedValues` memoises. */
export interface Renamable {
  /** Whether the value contains any member. */
  hasNames(id: number): boolean;
  /** The id of the renamed value. */
  renamed(id: number, permutation: number): number;
  /** A number for the value with one member marked and all others replaced by their class. */
  signature(id: number, member: number): number;
}

/** The most permutations for which images are kept in a dense array. */
const DENSE = 24;

/**
 * Interned values with their memoised images under renaming, and their signatures for each member.
 *
 * Hot: `image` and `signature` look integers up, unless a value is new.
 */
export class RenamedValues {
  /** By id: 0 unknown, 1 contains no member, 2 contains one. */
  readonly #names = growingInts(1 << 8);
  /** By id and permutation, plus 1. With more than `DENSE` permutations, `#sparse` has the images instead. */
  readonly #images = growingInts(1 << 8);
  readonly #sparse = pairTable();
  /** By id and member, plus 1. */
  readonly #signatures = growingInts(1 << 8);
  readonly #members: number;
  readonly #values: Renamable;
  readonly #dense: number;

  constructor(permutations: Permutations, values: Renamable) {
    this.#members = permutations.members.count;
    this.#values = values;
    this.#dense =
      permutations.members.permutations <= DENSE ? permutations.members.permutations : 0;
  }

  /** The id of a renamed value. */
  image(id: number, permutation: number): number {
    if (permutation === 0 || this.#names.data[id] === 1) return id;
    const known =
      this.#dense > 0
        ? (this.#images.data[id * this.#dense + permutation] ?? 0) - 1
        : findPair(this.#sparse, id, permutation);
    return known >= 0 ? known : this.#addImage(id, permutation);
  }

  /** The signature of a value for a member. A renamed value has the same signature for the renamed member. */
  signature(id: number, member: number): number {
    const known = this.#signatures.data[id * this.#members + member] ?? 0;
    return known > 0 ? known - 1 : this.#addSignature(id, member);
  }

  #addImage(id: number, permutation: number): number {
    if (!this.hasNames(id)) return id;
    const image = this.#values.renamed(id, permutation);
    if (this.#dense > 0) {
      const at = id * this.#dense + permutation;
      widen(this.#images, at + 1);
      this.#images.data[at] = image + 1;
    } else setPair(this.#sparse, id, permutation, image);
    return image;
  }

  #addSignature(id: number, member: number): number {
    const signature = this.#values.signature(id, member);
    internCounter.count++;
    const at = id * this.#members + member;
    widen(this.#signatures, at + 1);
    this.#signatures.data[at] = signature + 1;
    return signature;
  }

  /** Whether a value contains any member. */
  hasNames(id: number): boolean {
    widen(this.#names, id + 1);
    const names = this.#names.data;
    if (names[id] === 0) names[id] = this.#values.hasNames(id) ? 2 : 1;
    return names[id] === 2;
  }
}

/** The slots of a state under renaming. */
export interface RenamedSlots {
  readonly width: number;
  /** For each slot, the values that it has. */
  readonly values: readonly RenamedValues[];
  /** For each member, the slots that it owns: as many, and in the same order, for all members of a class. */
  readonly columns: readonly (readonly number[])[];
  readonly split?: SplitSlots | undefined;
}

/** The slots of split collections, which no member owns. */
export interface SplitSlots {
  readonly keyCounter: KeyCounter;
  has(slot: number): boolean;
  /** The slot to which a permutation moves the value of a slot. It may change when the count of keys does. */
  targetOf(slot: number, permutation: number): number;
}
