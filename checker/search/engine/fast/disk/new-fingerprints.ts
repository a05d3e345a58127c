import type { GrowingFile } from './growing-file.ts';

/** The integers of a key in the file: 96 bits. */
const INTS = 3;
export const FINGERPRINT_BYTES = 4 * INTS;

/** How many keys are read at once. */
const CHUNK = 2 ** 18;

/** The most parts into which new keys are divided, as bits. */
const MOST_BITS = 24;

/** New keys, ordered by their first bits, so that old ones are found among them. */
export class NewFingerprints {
  readonly #ints: Uint32Array;
  readonly #shift: number;
  /** For each value of the first bits the end of the keys that begin with it. */
  readonly #ends: Uint32Array;
  /** By the order in which they were found, the place of each. */
  readonly #places: Uint32Array;
  readonly #areKnown: Uint8Array;

  /** @param keyOf returns the integers of a key */
  constructor(count: number, keyOf: (index: number) => Int32Array) {
    const bits = Math.max(1, Math.min(MOST_BITS, Math.ceil(Math.log2(count + 1))));
    this.#shift = 32 - bits;
    this.#ints = new Uint32Array(INTS * count);
    this.#places = new Uint32Array(count);
    this.#areKnown = new Uint8Array(count);
    const ends = new Uint32Array(2 ** bits + 1);
    for (let key = 0; key < count; key++) ends[(keyOf(key)[0]! >>> this.#shift) + 1]!++;
    for (let part = 1; part < ends.length; part++) ends[part]! += ends[part - 1]!;
    for (let key = 0; key < count; key++) {
      const ints = keyOf(key);
      const place = ends[ints[0]! >>> this.#shift]!++;
      this.#places[key] = place;
      // All that the set of keys compares, and more.
      this.#ints[INTS * place] = ints[0]!;
      this.#ints[INTS * place + 1] = ints[1]!;
      this.#ints[INTS * place + 2] = ints[3]!;
    }
    this.#ends = ends;
  }

  /** Finds those that are among the first keys of a file. Yields now and then. */
  *compare(file: GrowingFile, count: number): Generator<void, void, void> {
    const old = new Uint32Array(INTS * Math.min(CHUNK, count));
    for (let first = 0; first < count; first += CHUNK) {
      const part = old.subarray(0, INTS * Math.min(CHUNK, count - first));
      file.read(FINGERPRINT_BYTES * first, part);
      this.#mark(part);
      yield;
    }
  }

  /** Hot: the old keys are mostly in order, too, so neighbours are found in neighbouring places. */
  #mark(old: Uint32Array): void {
    const ints = this.#ints;
    const ends = this.#ends;
    const shift = this.#shift;
    for (let at = 0; at < old.length; at += INTS) {
      const first = old[at]!;
      const part = first >>> shift;
      const end = ends[part]!;
      for (let place = part === 0 ? 0 : ends[part - 1]!; place < end; place++)
        if (
          ints[INTS * place] === first &&
          ints[INTS * place + 1] === old[at + 1] &&
          ints[INTS * place + 2] === old[at + 2]
        )
          this.#areKnown[place] = 1;
    }
  }

  /** Whether a key was among the old ones, by the order in which the new ones were found. */
  isKnown(key: number): boolean {
    return this.#areKnown[this.#places[key]!] === 1;
  }

  /** Adds those to the file that were not. */
  store(file: GrowingFile): void {
    const ints = this.#ints;
    let to = 0;
    for (let place = 0; place < this.#areKnown.length; place++) {
      if (this.#areKnown[place] === 1) continue;
      for (let int = 0; int < INTS; int++) ints[to++] = ints[INTS * place + int]!;
    }
    file.add(ints.subarray(0, to));
  }
}
