import { FINGERPRINT, type KernelMemory, WORD } from '../kernel/kernel-memory.ts';

/** The number of rows in a chunk. */
const CHUNK = 2 ** 12;

/**
 * Stores the states of a search until they are expanded, indexed by state number. Each is a row of bytes (its fingerprint and the ids of
 * its values) that is copied from and to the memory of the WebAssembly kernel, which is limited to 4 GB.
 */
export class Rows {
  count = 0;
  readonly #memory: KernelMemory;
  readonly #chunks: (Uint8Array | undefined)[] = [];
  /** The first chunk that is still needed, and a released chunk that can be reused. */
  #first = 0;
  #spare: Uint8Array | undefined;

  constructor(memory: KernelMemory) {
    this.#memory = memory;
  }

  /** Appends consecutive rows from the kernel's memory. */
  add(address: number, count: number): void {
    const { bytes, rowSize } = this.#memory;
    for (let from = 0; from < count; ) {
      const index = this.count % CHUNK;
      if (index === 0) this.#chunks.push(this.#spare ?? new Uint8Array(CHUNK * rowSize));
      if (index === 0) this.#spare = undefined;
      const to = Math.min(count, from + CHUNK - index);
      const batch = bytes.subarray(address + from * rowSize, address + to * rowSize);
      this.#chunks.at(-1)!.set(batch, index * rowSize);
      this.count += to - from;
      from = to;
    }
  }

  /** Copies the rows of consecutive states into the kernel's memory. */
  copy(first: number, count: number, address: number): void {
    const { bytes, rowSize } = this.#memory;
    for (let number = first; number < first + count; ) {
      const index = number % CHUNK;
      const size = Math.min(first + count - number, CHUNK - index);
      const chunk = this.#chunks[Math.floor(number / CHUNK)]!;
      const rows = chunk.subarray(index * rowSize, (index + size) * rowSize);
      bytes.set(rows, address + (number - first) * rowSize);
      number += size;
    }
  }

  fingerprintOf(number: number): Int32Array {
    const chunk = this.#chunks[Math.floor(number / CHUNK)]!;
    const offset = (number % CHUNK) * this.#memory.rowSize;
    return new Int32Array(chunk.buffer, offset, FINGERPRINT / WORD);
  }

  /** Releases the chunks that hold only states before the given one. */
  release(firstNeeded: number): void {
    for (; (this.#first + 1) * CHUNK <= firstNeeded; this.#first++) {
      this.#spare = this.#chunks[this.#first];
      this.#chunks[this.#first] = undefined;
    }
  }

  get bytes(): number {
    return (this.count - this.#first * CHUNK) * this.#memory.rowSize;
  }
}
