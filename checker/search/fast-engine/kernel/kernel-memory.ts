/**
 * Manages the memory of the kernel, which is the search's inner loop in WebAssembly. It holds states as rows (a fingerprint, then one slot
 * for each value id), and memo tables, which map the slots that a function reads (its read set) to its result.
 */

import { sizeLimits } from '../size-limits.ts';
import {
  commit,
  type HashSource,
  instantiateKernel,
  type Kernel,
  type KernelHost,
  newMemory,
} from './kernel.ts';

/** Sizes in bytes. */
export const FINGERPRINT = 16;
export const WORD = 4;

/** The size of the cache of recent fingerprints; see `recent` in `source/expand.ts`. */
const RECENT = 2 ** 15;

/** The kernel reads whole vectors, which may reach this far past the end of a row or an entry. */
const OVERREAD = 2 * FINGERPRINT;

/** The size of a slot in bytes. */
export type SlotSize = 1 | 2 | 4;

type Slots = Uint8Array | Uint16Array | Int32Array;

type SlotsClass = new (memory: SharedArrayBuffer, offset: number, length: number) => Slots;

const ARRAYS: Readonly<Record<SlotSize, SlotsClass>> = {
  1: Uint8Array,
  2: Uint16Array,
  4: Int32Array,
};

/** An id does not fit into a slot. The search restarts with wider slots, and reuses the model's memoised results. */
export class SlotOverflow extends Error {}

/** A range of addresses for results. */
interface Chunk {
  readonly start: number;
  readonly end: number;
}

/** A bump allocator. Addresses are in bytes, and nothing moves. */
export class KernelMemory {
  readonly kernel: Kernel;
  /** The kernel calls this on a memo miss. */
  model: KernelHost | undefined;
  /** Set if fingerprints depend on the contents of slots instead of their ids. */
  computeHash: HashSource | undefined;
  /** Three views of all that is allocated. An allocation may replace them, so read them after it: the old ones lack the new addresses. */
  bytes: Uint8Array = new Uint8Array();
  ints: Int32Array = new Int32Array();
  slots: Slots = this.bytes;
  readonly slotSize: SlotSize;
  readonly rowSize: number;
  readonly #maxId: number;
  /** The size of the results since `clearResults`. */
  resultBytes = 0;
  readonly #memory = newMemory();
  readonly #usedChunks: Chunk[] = [];
  readonly #spareChunks: Chunk[] = [];
  /** The free part of the last used chunk. */
  #nextResult = 0;
  #chunkEnd = 0;
  #end = 64;
  #tableCount = 0;
  #tableCapacity = 0;
  #entries = 0;

  /** @param slots the number of slots in a row */
  constructor(slots: number, slotSize: SlotSize) {
    this.slotSize = slotSize;
    this.#maxId = slotSize === 4 ? 2 ** 31 - 1 : sizeLimits.idsPerByte ** slotSize - 1;
    this.rowSize = FINGERPRINT + FINGERPRINT * Math.ceil((slotSize * slots) / FINGERPRINT);
    this.kernel = instantiateKernel(
      this.#memory,
      () => this.model!,
      (slot, id) => this.computeHash!(slot, id),
    );
    this.kernel.slotSize.value = slotSize;
    this.kernel.rowSize.value = this.rowSize;
    this.kernel.slotsEnd.value = this.offsetOf(slots);
    this.kernel.recent.value = this.reserve(8 * RECENT);
    // Empty buckets point to address 0, which must not look like an entry of any memo table.
    this.ints[0] = -1;
    this.#rehash(sizeLimits.buckets);
  }

  /** Empties the cache of recent fingerprints, which must hold only states that are in the visited set. */
  clearRecent(): void {
    const first = this.kernel.recent.value >>> 0;
    this.bytes.fill(0, first, first + 8 * RECENT);
  }

  /** Allocates permanent, zeroed and aligned memory. @throws RangeError if there is none left */
  reserve(bytes: number): number {
    const address = FINGERPRINT * Math.ceil(this.#end / FINGERPRINT);
    return this.#allocate(address, bytes);
  }

  /** Allocates uninitialised integers that stay valid until `clearResults`. */
  allocateResult(integers: number): number {
    const bytes = WORD * integers;
    if (this.#nextResult + bytes >= this.#chunkEnd) this.#startChunk(bytes);
    this.resultBytes += bytes;
    this.#nextResult += bytes;
    return this.#nextResult - bytes;
  }

  #startChunk(bytes: number): void {
    const index = this.#spareChunks.findLastIndex(({ start, end }) => end - start >= bytes);
    const [spare] = index < 0 ? [] : this.#spareChunks.splice(index, 1);
    const size = Math.max(bytes, sizeLimits.chunkBytes);
    const chunk = spare ?? { start: this.reserve(size), end: this.#end };
    this.#usedChunks.push(chunk);
    this.#nextResult = chunk.start;
    this.#chunkEnd = chunk.end;
  }

  #allocate(address: number, bytes: number): number {
    if (address + bytes > this.bytes.length) this.#grow(address + bytes);
    this.#end = address + bytes;
    return address;
  }

  #grow(bytes: number): void {
    const length = WORD * Math.ceil((bytes + sizeLimits.chunkBytes) / WORD);
    const buffer = commit(this.#memory, length + OVERREAD);
    this.bytes = new Uint8Array(buffer, 0, length);
    this.ints = new Int32Array(buffer, 0, length / WORD);
    this.slots = new ARRAYS[this.slotSize](buffer, 0, length / this.slotSize);
  }

  /** Copies integers into permanent memory, and returns their address. */
  storeInts(integers: ArrayLike<number>): number {
    const address = this.#allocate(this.#end, WORD * integers.length);
    this.ints.set(integers, address / WORD);
    return address;
  }

  /** Empties all memo tables, so that the memory of their results can be reused. */
  clearResults(): void {
    const first = (this.kernel.buckets.value >>> 0) / WORD;
    this.ints.fill(0, first, first + this.kernel.bucketMask.value + 1);
    this.#entries = 0;
    this.resultBytes = this.#nextResult = this.#chunkEnd = 0;
    for (const chunk of this.#usedChunks.splice(0)) this.#spareChunks.push(chunk);
  }

  /** Dereferences a pointer. */
  addressAt(address: number): number {
    return this.ints[address / WORD]! >>> 0;
  }

  /** The byte offset of a slot within a row. */
  offsetOf(slot: number): number {
    return FINGERPRINT + this.slotSize * slot;
  }

  /** The index in `slots` of a row's first slot. */
  firstSlot(row: number): number {
    return (row + FINGERPRINT) / this.slotSize;
  }

  /** @throws SlotOverflow if the id does not fit into a slot */
  checkedId(id: number): number {
    if (id > this.#maxId) throw new SlotOverflow();
    return id;
  }

  /** Creates a memo table with the given read set, and returns its number. */
  newMemoTable(slots: Iterable<number>): number {
    const { readSets } = this.kernel;
    if (this.#tableCount === this.#tableCapacity) {
      this.#tableCapacity = Math.max(64, 2 * this.#tableCapacity);
      const wider = this.reserve(WORD * this.#tableCapacity);
      const old = readSets.value >>> 0;
      this.bytes.copyWithin(wider, old, old + WORD * this.#tableCount);
      readSets.value = wider;
    }
    this.setReadSet(this.#tableCount, slots);
    return this.#tableCount++;
  }

  /** Replaces the read set of a memo table, which must be empty; see `clearTables`. */
  setReadSet(table: number, slots: Iterable<number>): void {
    const read = [...slots];
    const first = Math.min(...read);
    const from = read.length === 0 ? FINGERPRINT : this.offsetOf(first);
    const end = read.length === 0 ? FINGERPRINT : this.offsetOf(Math.max(...read) + 1);
    const mask = new Uint8Array(FINGERPRINT * Math.ceil((end - from) / FINGERPRINT));
    for (const slot of read) {
      const index = this.offsetOf(slot) - from;
      mask.fill(255, index, index + this.slotSize);
    }
    this.ints[(this.kernel.readSets.value >>> 0) / WORD + table] = this.storeInts([
      ...[from, mask.length],
      ...new Int32Array(mask.buffer),
    ]);
  }

  /**
   * Writes a memo table's result for a row, and returns the address of the result.
   * @param isMemoised whether to memoise it for all rows that agree with this one on the table's read set
   */
  addResult(table: number, row: number, result: ArrayLike<number>, isMemoised = true): number {
    const address = this.reserveResult(table, row, result.length, isMemoised);
    for (let index = 0; index < result.length; index++)
      this.ints[address / WORD + index] = result[index]!;
    return address;
  }

  /** Like `addResult`, but the caller writes the result's integers. */
  reserveResult(table: number, row: number, length: number, isMemoised: boolean): number {
    if (!isMemoised) return this.allocateResult(length);
    const mask = this.addressAt((this.kernel.readSets.value >>> 0) + WORD * table);
    const size = this.ints[mask / WORD + 1]!;
    const entry = this.allocateResult(1 + size / WORD + length);
    this.ints[entry / WORD] = table;
    if (4 * this.#entries++ > this.kernel.bucketMask.value)
      this.#rehash(2 * (this.kernel.bucketMask.value + 1));
    return this.kernel.storeEntry(entry, row) >>> 0;
  }

  clearTables(isCleared: (table: number) => boolean): void {
    this.#rehash(this.kernel.bucketMask.value + 1, isCleared);
  }

  #rehash(size: number, isCleared: (table: number) => boolean = () => false): void {
    const { buckets, bucketMask, insertEntry } = this.kernel;
    const first = (buckets.value >>> 0) / WORD;
    const old = this.ints.subarray(first, first + (buckets.value === 0 ? 0 : bucketMask.value + 1));
    const entries = old.length === size ? old.slice() : old;
    if (old.length === size) old.fill(0);
    else buckets.value = this.reserve(WORD * size);
    bucketMask.value = size - 1;
    this.#entries = 0;
    for (const entry of entries) {
      if (entry === 0 || isCleared(this.ints[(entry >>> 0) / WORD]!)) continue;
      insertEntry(entry);
      this.#entries++;
    }
  }
}
