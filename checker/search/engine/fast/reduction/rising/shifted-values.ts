import { enlarged } from '../../memo/growing-ints.ts';
import { findPair, pairTable, setPair } from '../../memo/pair-table.ts';

/**
 * The number of a shift, which adds `by` to all rising numbers of one family.
 * @param families the number of families
 */
export const shiftOf = (family: number, by: number, families: number): number =>
  (by > 0 ? 2 * by - 1 : -2 * by) * families + family;

export const familyOf = (shift: number, families: number): number => shift % families;

/** How much a shift adds to the numbers of its family. */
export function riseOf(shift: number, families: number): number {
  const code = Math.floor(shift / families);
  return code % 2 === 1 ? (code + 1) / 2 : -code / 2;
}

/** Computes on values what `ShiftedValues` memoises. */
interface Shiftable {
  /** The least and the greatest number of a family in the value, if it has any. */
  spanOf(
    id: number,
    family: number,
  ): { readonly least: number; readonly greatest: number } | undefined;
  /** The id of the value with `by` added to all numbers of a family. */
  shifted(id: number, family: number, by: number): number;
}

/** Returned as the least number where there is none: greater than all numbers. */
export const ABSENT = 2 ** 30;

/**
 * Interned values with the memoised spans of their rising numbers, and their images under shifts. Hot: all methods look integers
 * up, unless a value is new.
 */
export class ShiftedValues {
  readonly #families: number;
  readonly #values: Shiftable;
  /** By id and family, two integers: 0 unknown, 1 if it has no rising number, else the least one plus 2; and the greatest one. */
  #spans: Int32Array = new Int32Array(1 << 8);
  readonly #images = pairTable();

  constructor(families: number, values: Shiftable) {
    this.#families = families;
    this.#values = values;
  }

  /** The least number of a family, or ABSENT. */
  least(id: number, family: number): number {
    // First the place, since finding it may replace the array.
    const at = this.#placeOf(id, family);
    const known = this.#spans[at]!;
    return known === 1 ? ABSENT : known - 2;
  }

  /** The greatest number of a family, or -1. */
  greatest(id: number, family: number): number {
    const at = this.#placeOf(id, family);
    return this.#spans[at] === 1 ? -1 : this.#spans[at + 1]!;
  }

  /** The id of a shifted value. */
  image(id: number, shift: number): number {
    const family = familyOf(shift, this.#families);
    if (this.least(id, family) === ABSENT) return id;
    const known = findPair(this.#images, id, shift);
    if (known >= 0) return known;
    const image = this.#values.shifted(id, family, riseOf(shift, this.#families));
    setPair(this.#images, id, shift, image);
    return image;
  }

  /** The place of a value's span in `#spans`, after computing it if it is new. */
  #placeOf(id: number, family: number): number {
    const at = 2 * (id * this.#families + family);
    while (at + 1 >= this.#spans.length) this.#spans = enlarged(this.#spans);
    if (this.#spans[at] !== 0) return at;
    const span = this.#values.spanOf(id, family);
    this.#spans[at] = span === undefined ? 1 : span.least + 2;
    this.#spans[at + 1] = span?.greatest ?? -1;
    return at;
  }
}
