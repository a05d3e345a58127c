import { FINGERPRINT, type KernelMemory, WORD } from '../kernel/kernel-memory.ts';

/** The rows of a piece. */
const PIECE = 2 ** 12;

/** The rows of states, by the number of the state, outside of the memory of the loops. */
export class Rows {
  count = 0;
  readonly #memory: KernelMemory;
  readonly #pieces: (Uint8Array | undefined)[] = [];
  /** The first piece that is still needed, and one that is not. */
  #first = 0;
  #spare: Uint8Array | undefined;

  constructor(memory: KernelMemory) {
    this.#memory = memory;
  }

  /** Adds rows that lie one behind the other from an address on. */
  add(address: number, count: number): void {
    const { bytes, rowSize } = this.#memory;
    for (let from = 0; from < count; ) {
      const at = this.count % PIECE;
      if (at === 0) this.#pieces.push(this.#spare ?? new Uint8Array(PIECE * rowSize));
      if (at === 0) this.#spare = undefined;
      const to = Math.min(count, from + PIECE - at);
      const some = bytes.subarray(address + from * rowSize, address + to * rowSize);
      this.#pieces.at(-1)!.set(some, at * rowSize);
      this.count += to - from;
      from = to;
    }
  }

  /** Copies the rows of some states, from a number on, to an address. */
  copy(first: number, count: number, address: number): void {
    const { bytes, rowSize } = this.#memory;
    for (let number = first; number < first + count; ) {
      const at = number % PIECE;
      const size = Math.min(first + count - number, PIECE - at);
      const piece = this.#pieces[Math.floor(number / PIECE)]!;
      const rows = piece.subarray(at * rowSize, (at + size) * rowSize);
      bytes.set(rows, address + (number - first) * rowSize);
      number += size;
    }
  }

  /** The key of a state. */
  keyOf(number: number): Int32Array {
    const piece = this.#pieces[Math.floor(number / PIECE)]!;
    return new Int32Array(
      piece.buffer,
      (number % PIECE) * this.#memory.rowSize,
      FINGERPRINT / WORD,
    );
  }

  /** Forgets the rows before that of a state. */
  forget(before: number): void {
    for (; (this.#first + 1) * PIECE <= before; this.#first++) {
      this.#spare = this.#pieces[this.#first];
      this.#pieces[this.#first] = undefined;
    }
  }

  get bytes(): number {
    return (this.count - this.#first * PIECE) * this.#memory.rowSize;
  }
}
