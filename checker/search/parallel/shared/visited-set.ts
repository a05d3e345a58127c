/** The visited set of a parallel search: a hash table of fingerprints in shards, each of which is read, written and grown only under its lock. */

import { ensureLength, growingInts } from '../../fast-engine/memo/growing-ints.ts';
import { growableBuffer, growBuffer, Mutex, sharedInts } from './memory.ts';

const SHARDS = 64;

/** A fingerprint has four words. The last selects the shard, and a cell stores the others, with a bit set to show that it is in use. */
const WORDS = 4;
const CELL = 3;
const MAX_LOAD = 0.75;
const GROWTH = 1.6;

/** A shard's header has its lock, its number of fingerprints and its number of cells. It is padded so that no two share a cache line. */
const HEADER = 32;
const SIZE = 1;
const CAPACITY = 2;

export const visitedSetMemory = (maxBytes: number) => ({
  /** The capacity to which the latest shard has grown. The others follow at once, so that threads grow them side by side instead of waiting. */
  target: sharedInts(1),
  headers: sharedInts(HEADER * SHARDS),
  buffers: Array.from({ length: SHARDS }, () => growableBuffer(maxBytes / SHARDS)),
});

/** One thread's access to the set. */
export class SharedVisitedSet {
  readonly #shards: readonly Shard[];
  readonly #inTurn: readonly Shard[];

  /** @param offset a fraction that differs between threads, so that they begin with different shards */
  constructor({ target, headers, buffers }: ReturnType<typeof visitedSetMemory>, offset: number) {
    this.#shards = buffers.map(
      (cells, index) => new Shard(headers.subarray(HEADER * index), cells, target),
    );
    const first = Math.floor(offset * SHARDS);
    this.#inTurn = [...this.#shards.slice(first), ...this.#shards.slice(0, first)];
  }

  /** Like `VisitedSet.add`. If several threads add a fingerprint, it is new to exactly one of them. */
  add(fingerprints: Int32Array, newIndices: Int32Array): number {
    const count = fingerprints.length / WORDS;
    for (let index = 0; index < count; index++)
      this.#shards[fingerprints[WORDS * index + CELL]! & (SHARDS - 1)]!.enqueue(index);
    for (const shard of this.#inTurn)
      if (shard.queued > 0 && shard.mutex.tryLock()) shard.flushAndUnlock(fingerprints, newIndices);
    for (const shard of this.#inTurn) {
      if (shard.queued === 0) continue;
      shard.mutex.lock();
      shard.flushAndUnlock(fingerprints, newIndices);
    }
    let newCount = 0;
    for (let index = 0; index < count; index++)
      if (newIndices[index] === 1) newIndices[newCount++] = index;
    return newCount;
  }

  get bytes(): number {
    return this.#shards.reduce((sum, { buffer }) => sum + buffer.byteLength, 0);
  }
}

/** The old cells of the shard that this thread is growing. All shards grow at about the same time, so separate copies would pile up. */
const scratch = growingInts(0);

/** The index at which the probe for a word begins. @param scale the number of cells, divided by 2³¹ */
const homeOf = (word: number, scale: number): number => CELL * (((word >>> 1) * scale) | 0);

/** A table with linear probing. */
class Shard {
  readonly mutex: Mutex;
  readonly buffer: SharedArrayBuffer;
  queued = 0;
  /** Keeps the compiler from removing the reads that prefetch cells. */
  prefetched = 0;
  readonly #header: Int32Array;
  readonly #target: Int32Array;
  readonly #queue = growingInts(16);
  #cells: Int32Array = sharedInts(0);
  #capacity = 0;
  #scale = 0;

  constructor(header: Int32Array, buffer: SharedArrayBuffer, target: Int32Array) {
    this.#target = target;
    this.mutex = new Mutex(header);
    this.buffer = buffer;
    this.#header = header;
  }

  enqueue(index: number): void {
    if (this.queued === this.#queue.data.length) ensureLength(this.#queue, this.queued + 1);
    this.#queue.data[this.queued++] = index;
  }

  /** Inserts the queued fingerprints. @param isNew receives 1 or 0 at the index of each */
  flushAndUnlock(fingerprints: Int32Array, isNew: Int32Array): void {
    const { queued } = this;
    const queue = this.#queue.data;
    try {
      let size = this.#header[SIZE]!;
      this.#reserve(size + queued);
      this.#prefetch(fingerprints);
      for (let next = 0; next < queued; next++) {
        const added = this.#insert(fingerprints, WORDS * queue[next]!);
        isNew[queue[next]!] = added;
        size += added;
      }
      this.#header[SIZE] = size;
    } finally {
      this.queued = 0;
      this.mutex.unlock();
    }
  }

  /** Reads the first cells of all probes in a loop that does nothing else, so that as many cache misses as possible overlap. */
  #prefetch(fingerprints: Int32Array): void {
    const { queued } = this;
    const queue = this.#queue.data;
    const cells = this.#cells;
    const scale = this.#scale;
    const last = cells.length - 1;
    let sum = 0;
    for (let next = 0; next < queued; next++) {
      const home = homeOf(fingerprints[WORDS * queue[next]! + 1]!, scale);
      sum ^= cells[home]! ^ cells[Math.min(home + 4 * CELL, last)]!;
    }
    this.prefetched = sum;
  }

  #insert(words: Int32Array, from: number): 0 | 1 {
    const cells = this.#cells;
    const first = words[from]! | 1;
    const second = words[from + 1]!;
    const third = words[from + 2]!;
    let cell = homeOf(second, this.#scale);
    while (cells[cell] !== 0) {
      if (cells[cell] === first && cells[cell + 1] === second && cells[cell + 2] === third)
        return 0;
      cell += CELL;
      if (cell === cells.length) cell = 0;
    }
    cells[cell] = first;
    cells[cell + 1] = second;
    cells[cell + 2] = third;
    return 1;
  }

  /** Catches up with the growth by other threads, and grows further if this many fingerprints would not fit. */
  #reserve(size: number): void {
    if (this.#capacity !== this.#header[CAPACITY]) this.#view(this.#header[CAPACITY]!);
    const wanted = Math.max(this.#capacity, Atomics.load(this.#target, 0));
    const capacity = size <= MAX_LOAD * wanted ? wanted : Math.ceil((GROWTH * size) / MAX_LOAD);
    if (capacity > this.#capacity) this.#grow(capacity);
  }

  #grow(capacity: number): void {
    const { length } = this.#cells;
    ensureLength(scratch, length);
    growBuffer(this.buffer, Int32Array.BYTES_PER_ELEMENT * CELL * capacity);
    Atomics.store(this.#target, 0, capacity);
    const old = scratch.data;
    old.set(this.#cells);
    this.#cells.fill(0);
    this.#header[CAPACITY] = capacity;
    this.#view(capacity);
    for (let cell = 0; cell < length; cell += CELL) if (old[cell] !== 0) this.#insert(old, cell);
  }

  /** A view of fixed length is much faster than one that follows its buffer. */
  #view(capacity: number): void {
    this.#capacity = capacity;
    this.#scale = capacity / 2 ** 31;
    this.#cells = new Int32Array(this.buffer, 0, CELL * capacity);
  }
}
