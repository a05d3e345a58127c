/**
 * Supports the reduction by rising numbers (monotonic counters), which merges states that differ only by a constant offset. For each
 * interned value, it caches the minimum and maximum of each family of numbers, and the id of the value after a shift.
 */

import type { RisingSpan } from '../../../../language/values/rising-spans.ts';
import { enlarged } from '../../memo/growing-ints.ts';
import { findPair, pairTable, setPair } from '../../memo/pair-table.ts';

/** Encodes the shift that adds `by` to every rising number of one family, out of `families` in total. */
export const shiftOf = (family: number, by: number, families: number): number =>
  (by > 0 ? 2 * by - 1 : -2 * by) * families + family;

export const familyOf = (shift: number, families: number): number => shift % families;

/** The offset that a shift adds to the numbers of its family. */
export function offsetOf(shift: number, families: number): number {
  const code = Math.floor(shift / families);
  return code % 2 === 1 ? (code + 1) / 2 : -code / 2;
}

/** The computations that `ShiftedValues` memoises. */
interface Shiftable {
  /** The minimum and maximum of a family in the value, or undefined if the family does not occur. */
  spanOf(id: number, family: number): RisingSpan | undefined;
  /** The id of the value with `by` added to all numbers of a family. */
  shifted(id: number, family: number, by: number): number;
}

/** The minimum of a family that does not occur. It exceeds every real number. */
export const ABSENT = 2 ** 30;

/** The tables for one kind of value. This is hot: unless a value is new, every method is a table lookup. */
export class ShiftedValues {
  readonly #families: number;
  readonly #values: Shiftable;
  /** Two integers per id and family: the minimum plus 2 (0 if unknown, 1 if the family does not occur), and the maximum. */
  #spans: Int32Array = new Int32Array(1 << 8);
  readonly #images = pairTable();

  constructor(families: number, values: Shiftable) {
    this.#families = families;
    this.#values = values;
  }

  /** The minimum of a family in a value, or ABSENT. */
  minOf(id: number, family: number): number {
    // This call must come first, because it may replace the array.
    const index = this.#spanOffset(id, family);
    const cached = this.#spans[index]!;
    return cached === 1 ? ABSENT : cached - 2;
  }

  /** The maximum of a family in a value, or -1. */
  maxOf(id: number, family: number): number {
    const index = this.#spanOffset(id, family);
    return this.#spans[index] === 1 ? -1 : this.#spans[index + 1]!;
  }

  image(id: number, shift: number): number {
    const family = familyOf(shift, this.#families);
    if (this.minOf(id, family) === ABSENT) return id;
    const cached = findPair(this.#images, id, shift);
    if (cached >= 0) return cached;
    const image = this.#values.shifted(id, family, offsetOf(shift, this.#families));
    setPair(this.#images, id, shift, image);
    return image;
  }

  /** The offset of a value's span in `#spans`, computing the span if necessary. */
  #spanOffset(id: number, family: number): number {
    const index = 2 * (id * this.#families + family);
    while (index + 1 >= this.#spans.length) this.#spans = enlarged(this.#spans);
    if (this.#spans[index] !== 0) return index;
    const span = this.#values.spanOf(id, family);
    this.#spans[index] = span === undefined ? 1 : span.min + 2;
    this.#spans[index + 1] = span?.max ?? -1;
    return index;
  }
}
