import { ensureLength, growingInts } from './growing-ints.ts';
import { mix } from './hash.ts';
import { recordInternedHash } from './intern-counter.ts';

/** Assigns consecutive numbers to sequences of integers. It is a hash table with open addressing, outside the JavaScript heap. */
export class SequenceTable {
  /** For each sequence its number, its length and its integers. Index 0 is unused. */
  readonly #entries = growingInts(1 << 4);
  #end = 1;
  #size = 0;
  /** Pairs of a hash and an index into `#entries`, which is 0 in an empty bucket. */
  #buckets = new Int32Array(1 << 4);

  numberOf(sequence: readonly number[]): number {
    const { length } = sequence;
    let hash = 0;
    for (let index = 0; index < length; index++) hash = mix(hash, sequence[index]!);
    const buckets = this.#buckets;
    const entries = this.#entries.data;
    const mask = buckets.length - 2;
    for (let bucket = hash & mask; buckets[bucket + 1] !== 0; bucket = (bucket + 2) & mask) {
      const entry = buckets[bucket + 1]!;
      if (buckets[bucket] !== hash || entries[entry + 1] !== length) continue;
      let same = 0;
      while (same < length && entries[entry + 2 + same] === sequence[same]) same++;
      if (same === length) return entries[entry]!;
    }
    return this.#add(sequence, hash);
  }

  /** Returns a function that visits the sequences that have been added since its last call, in order. */
  readerOfNew(visit: (integers: Int32Array, from: number, to: number) => void): () => void {
    let next = 1;
    return () => {
      while (next < this.#end) {
        const from = next + 2;
        next = from + this.#entries.data[from - 1]!;
        visit(this.#entries.data, from, next);
      }
    };
  }

  #add(sequence: readonly number[], hash: number): number {
    ensureLength(this.#entries, this.#end + 2 + sequence.length);
    if (4 * this.#size >= this.#buckets.length) this.#grow();
    this.#insert(hash, this.#end);
    const entries = this.#entries.data;
    entries[this.#end++] = this.#size;
    entries[this.#end++] = sequence.length;
    for (const integer of sequence) entries[this.#end++] = integer;
    recordInternedHash(hash);
    return this.#size++;
  }

  #grow(): void {
    const old = this.#buckets;
    this.#buckets = new Int32Array(2 * old.length);
    for (let bucket = 0; bucket < old.length; bucket += 2)
      if (old[bucket + 1] !== 0) this.#insert(old[bucket]!, old[bucket + 1]!);
  }

  #insert(hash: number, entry: number): void {
    const buckets = this.#buckets;
    const mask = buckets.length - 2;
    let bucket = hash & mask;
    while (buckets[bucket + 1] !== 0) bucket = (bucket + 2) & mask;
    buckets[bucket] = hash;
    buckets[bucket + 1] = entry;
  }
}
