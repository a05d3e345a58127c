/**
 * Delayed duplicate detection for a `--disk` search: finds out which new states were visited before, in one sequential pass over the file
 * of stored fingerprints.
 */

import type { AppendOnlyFile } from './append-only-file.ts';

/** The file stores 96 bits of each fingerprint. */
const INTS = 3;
export const FINGERPRINT_BYTES = 4 * INTS;

/** The number of fingerprints that are read at once. */
const CHUNK = 2 ** 18;

/** The maximum number of leading bits that select a bucket. */
const MAX_BITS = 24;

/** The fingerprints of new states, sorted into buckets by their leading bits so that stored fingerprints can be looked up among them. */
export class NewFingerprints {
  readonly #ints: Uint32Array;
  readonly #shift: number;
  /** The end position of each bucket. */
  readonly #ends: Uint32Array;
  /** The position of each fingerprint, in order of discovery. */
  readonly #positions: Uint32Array;
  readonly #duplicateFlags: Uint8Array;

  constructor(count: number, fingerprintOf: (index: number) => Int32Array) {
    const bits = Math.max(1, Math.min(MAX_BITS, Math.ceil(Math.log2(count + 1))));
    this.#shift = 32 - bits;
    this.#ints = new Uint32Array(INTS * count);
    this.#positions = new Uint32Array(count);
    this.#duplicateFlags = new Uint8Array(count);
    const ends = new Uint32Array(2 ** bits + 1);
    for (let index = 0; index < count; index++)
      ends[(fingerprintOf(index)[0]! >>> this.#shift) + 1]!++;
    for (let index = 1; index < ends.length; index++) ends[index]! += ends[index - 1]!;
    for (let index = 0; index < count; index++) {
      const ints = fingerprintOf(index);
      const position = ends[ints[0]! >>> this.#shift]!++;
      this.#positions[index] = position;
      // These 96 bits include the 91 that the visited set compares.
      this.#ints[INTS * position] = ints[0]!;
      this.#ints[INTS * position + 1] = ints[1]!;
      this.#ints[INTS * position + 2] = ints[3]!;
    }
    this.#ends = ends;
  }

  /** Marks the fingerprints that occur among the first `count` in a file, yielding regularly. */
  *compare(file: AppendOnlyFile, count: number): Generator<void, void, void> {
    const storedInts = new Uint32Array(INTS * Math.min(CHUNK, count));
    for (let first = 0; first < count; first += CHUNK) {
      const part = storedInts.subarray(0, INTS * Math.min(CHUNK, count - first));
      file.read(FINGERPRINT_BYTES * first, part);
      this.#mark(part);
      yield;
    }
  }

  /** This is a hot loop. Stored fingerprints are mostly sorted too, so its memory accesses are nearly sequential. */
  #mark(storedInts: Uint32Array): void {
    const ints = this.#ints;
    const ends = this.#ends;
    const shift = this.#shift;
    for (let index = 0; index < storedInts.length; index += INTS) {
      const first = storedInts[index]!;
      const bucket = first >>> shift;
      const end = ends[bucket]!;
      for (let position = bucket === 0 ? 0 : ends[bucket - 1]!; position < end; position++)
        if (
          ints[INTS * position] === first &&
          ints[INTS * position + 1] === storedInts[index + 1] &&
          ints[INTS * position + 2] === storedInts[index + 2]
        )
          this.#duplicateFlags[position] = 1;
    }
  }

  /** Whether `compare` found a fingerprint in the file. @param index its position in order of discovery */
  isKnown(index: number): boolean {
    return this.#duplicateFlags[this.#positions[index]!] === 1;
  }

  /** Appends the fingerprints that `compare` did not find to the file. */
  store(file: AppendOnlyFile): void {
    const ints = this.#ints;
    let to = 0;
    for (let position = 0; position < this.#duplicateFlags.length; position++) {
      if (this.#duplicateFlags[position] === 1) continue;
      for (let int = 0; int < INTS; int++) ints[to++] = ints[INTS * position + int]!;
    }
    file.add(ints.subarray(0, to));
  }
}
