import { sumOf } from '../../../language/collections.ts';

const CHUNK = 2 ** 16;

type Chunk = Uint8Array | Uint16Array | Uint32Array;

const widen = (chunk: Chunk): Chunk =>
  chunk instanceof Uint8Array ? Uint16Array.from(chunk) : Uint32Array.from(chunk);

/**
 * A compact, growable list of non-negative integers, most of them small, for data that a search stores for every state, such as parent
 * pointers. Each chunk uses the narrowest element type that fits its values.
 */
export class CompactIntList {
  length = 0;
  readonly #chunks: Chunk[] = [];
  #last: Chunk = new Uint8Array(0);
  /** The largest value that fits into the last chunk. */
  #max = 0;

  push(number: number): void {
    const index = this.length++ % CHUNK;
    if (index === 0) this.#setLast(this.#chunks.length, new Uint8Array(CHUNK));
    while (number > this.#max) this.#setLast(this.#chunks.length - 1, widen(this.#last));
    this.#last[index] = number;
  }

  #setLast(index: number, chunk: Chunk): void {
    this.#chunks[index] = chunk;
    this.#last = chunk;
    this.#max = 2 ** (8 * chunk.BYTES_PER_ELEMENT) - 1;
  }

  at(index: number): number {
    return this.#chunks[Math.floor(index / CHUNK)]![index % CHUNK]!;
  }

  get bytes(): number {
    const all = sumOf(this.#chunks, ({ byteLength }) => byteLength);
    return (all * this.length) / Math.max(1, CHUNK * this.#chunks.length);
  }
}
