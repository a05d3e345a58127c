/** 128-bit hashes of values that depend only on their contents, so that all threads agree on them. */

import { ensureLength, growingInts } from '../../fast-engine/memo/growing-ints.ts';
import type { Structures } from '../../fast-engine/memo/structures.ts';

const WORDS = 4;
const ROUNDS = 8;

/** The tags of hashes. Those of compound structures are negative. */
const VALUE = 0;
const PLACE = 1;
const TEXT = 2;

/** A Merkle hash over the structures that a table has numbered, so a new value costs only as much as its new parts. */
export class Digests {
  /** The hash that was computed last. */
  readonly #hash = new Int32Array(WORDS);
  readonly #words = growingInts(1 << 4);
  #end = 0;
  readonly #catchUp: () => void;

  constructor(structures: Structures) {
    this.#catchUp = structures.readerOfNew({
      leaf: (key) => {
        this.#hashText(key);
        this.#append();
      },
      compound: (kind, parts, from, to, isOrdered) => {
        this.#hashParts(kind, parts, from, to, isOrdered);
        this.#append();
      },
    });
  }

  /** The hash of a sequence or multiset of structures, given by their numbers. The next call overwrites it. */
  hashOf(parts: readonly number[], isOrdered = true): Int32Array {
    this.#catchUp();
    this.#hashParts(VALUE, parts, 0, parts.length, isOrdered);
    return this.#hash;
  }

  /** Like `hashOf`, but different from the hash of every value, with which the kernel combines it. */
  hashOfPlace(structure: number): Int32Array {
    this.#catchUp();
    this.#hashParts(PLACE, [structure], 0, 1, true);
    return this.#hash;
  }

  #append(): void {
    ensureLength(this.#words, this.#end + WORDS);
    for (let word = 0; word < WORDS; word++) this.#words.data[this.#end++] = this.#hash[word]!;
  }

  #hashText(text: string): void {
    const hash = this.#begin(TEXT, text.length);
    for (let index = 0; index < text.length; index++) {
      hash[index % WORDS]! += text.charCodeAt(index);
      if (index % WORDS === WORDS - 1) permute(hash);
    }
    permute(hash);
  }

  #hashParts(tag: number, parts: ArrayLike<number>, from: number, to: number, isOrdered: boolean) {
    const hash = this.#begin(tag, to - from);
    const words = this.#words.data;
    for (let index = from; index < to; index++) {
      const first = WORDS * parts[index]!;
      for (let word = 0; word < WORDS; word++) hash[word]! += words[first + word]!;
      if (isOrdered || index === to - 1) permute(hash);
    }
  }

  /** Starting with the tag and the length ensures that no input is a prefix of another. */
  #begin(tag: number, length: number): Int32Array {
    const hash = this.#hash;
    hash[0] = tag;
    hash[1] = length;
    hash[2] = 0x2c1b3c6d;
    hash[3] = 0x297a2d39;
    permute(hash);
    return hash;
  }
}

/** The permutation of the Chaskey MAC (Mouha et al., 2014), which needs only 32-bit arithmetic. */
function permute(state: Int32Array): void {
  let a = state[0]!;
  let b = state[1]!;
  let c = state[2]!;
  let d = state[3]!;
  for (let round = 0; round < ROUNDS; round++) {
    a = (a + b) | 0;
    b = ((b << 5) | (b >>> 27)) ^ a;
    c = (c + d) | 0;
    d = ((d << 8) | (d >>> 24)) ^ c;
    a = (((a << 16) | (a >>> 16)) + d) | 0;
    d = ((d << 13) | (d >>> 19)) ^ a;
    c = (c + b) | 0;
    b = ((b << 7) | (b >>> 25)) ^ c;
    c = (c << 16) | (c >>> 16);
  }
  state[0] = a;
  state[1] = b;
  state[2] = c;
  state[3] = d;
}
