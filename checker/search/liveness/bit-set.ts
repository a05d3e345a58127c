/** A bit set of the integers from 0 to `size` - 1. The liveness search stores a predicate's value in each state in one of these. */
export class BitSet {
  readonly #bytes: Uint8Array;

  constructor(size: number) {
    this.#bytes = new Uint8Array((size + 7) >>> 3);
  }

  add(number: number): void {
    this.#bytes[number >>> 3]! |= 1 << (number & 7);
  }

  has(number: number): boolean {
    return (this.#bytes[number >>> 3]! & (1 << (number & 7))) !== 0;
  }
}
