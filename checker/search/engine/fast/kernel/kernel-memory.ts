import { type Kernel, type KernelHost, kernelIn, newMemory } from './kernel.ts';

/** The bytes of a key, and those of an integer. */
export const FINGERPRINT = 16;
export const WORD = 4;

/** The keys that are remembered as found last, see `recent` in `source/expand.ts`. */
const RECENT = 2 ** 15;

const FIRST_PLACES = 2 ** 12;

/** The bytes of a slot. */
export type SlotSize = 1 | 2 | 4;

type Slots = Uint8Array | Uint16Array | Int32Array;

const ARRAYS: Readonly<Record<SlotSize, new (memory: SharedArrayBuffer) => Slots>> = {
  1: Uint8Array,
  2: Uint16Array,
  4: Int32Array,
};

/** The number of a value does not fit into a slot. The search begins again with larger ones; the model has remembered all answers. */
export class TooNarrow extends Error {}

/**
 * The memory in which the loops of a search work, and what they read there: rows, readers, and remembered answers. Addresses are in bytes, and nothing
 * ever moves.
 */
export class KernelMemory {
  readonly kernel: Kernel;
  /** What the loops ask if they do not know an answer. */
  model: KernelHost | undefined;
  /** The whole memory, in three forms. */
  readonly bytes: Uint8Array;
  readonly ints: Int32Array;
  readonly slots: Slots;
  readonly slotSize: SlotSize;
  readonly rowSize: number;
  readonly #mostId: number;
  /** Lasting data grows up to `#end`; answers, which can be cleared, grow down from the top to `#answers`. */
  #end = 64;
  #answers: number;
  #readers = 0;
  #mostReaders = 0;
  #entries = 0;

  /** @param slots how many a row has */
  constructor(slots: number, slotSize: SlotSize) {
    const memory = newMemory();
    this.bytes = new Uint8Array(memory.buffer);
    this.ints = new Int32Array(memory.buffer);
    this.slots = new ARRAYS[slotSize](memory.buffer);
    this.slotSize = slotSize;
    this.#answers = this.#top;
    this.#mostId = slotSize === 4 ? 2 ** 31 - 1 : 2 ** (8 * slotSize) - 1;
    this.rowSize = FINGERPRINT + FINGERPRINT * Math.ceil((slotSize * slots) / FINGERPRINT);
    // Free places in the table of answers lead to address 0, where no reader has an entry.
    this.ints[0] = -1;
    this.kernel = kernelIn(memory, {
      learn: (reader, row) => this.model!.learn(reader, row),
      enable: (faults, room) => this.model!.enable(faults, room),
    });
    this.kernel.slotSize.value = slotSize;
    this.kernel.rowSize.value = this.rowSize;
    this.kernel.slotsEnd.value = this.place(slots);
    this.kernel.recent.value = this.reserve(8 * RECENT);
    this.#renewTable(FIRST_PLACES);
  }

  /** The kernel may read a vector beyond the end of an entry. */
  get #top(): number {
    return this.bytes.length - 4 * FINGERPRINT;
  }

  get answerBytes(): number {
    return this.#top - this.#answers;
  }

  /**
   * The address of so many bytes, all 0.
   * @throws RangeError if there is no memory left
   */
  reserve(bytes: number): number {
    const address = FINGERPRINT * Math.ceil(this.#end / FINGERPRINT);
    return this.#take(address, bytes);
  }

  /** The address of some uninitialised integers, which are valid until `clearAnswers`. */
  allocateAnswer(integers: number): number {
    this.#requireSpace(this.#end + WORD * integers);
    this.#answers -= WORD * integers;
    return this.#answers;
  }

  #take(address: number, bytes: number): number {
    this.#requireSpace(address + bytes);
    this.#end = address + bytes;
    return address;
  }

  #requireSpace(end: number): void {
    if (end > this.#answers)
      throw new RangeError('Array buffer allocation failed: no memory is left for memo tables');
  }

  /** The address of some integers, which stay. */
  keep(integers: ArrayLike<number>): number {
    const address = this.#take(this.#end, WORD * integers.length);
    this.ints.set(integers, address / WORD);
    return address;
  }

  /** Forgets all answers, and reuses their memory. */
  clearAnswers(): void {
    const first = (this.kernel.memo.value >>> 0) / WORD;
    this.ints.fill(0, first, first + this.kernel.memoMask.value + 1);
    this.#entries = 0;
    this.#answers = this.#top;
  }

  /** The address that stands at an address. */
  addressAt(address: number): number {
    return this.ints[address / WORD]! >>> 0;
  }

  /** The place of a slot in a row. */
  place(slot: number): number {
    return FINGERPRINT + this.slotSize * slot;
  }

  /** The index of the first slot of a row in `slots`. */
  firstSlot(row: number): number {
    return (row + FINGERPRINT) / this.slotSize;
  }

  /** The number of a value. @throws TooNarrow if it does not fit into a slot */
  fitting(id: number): number {
    if (id > this.#mostId) throw new TooNarrow();
    return id;
  }

  /** The number of a new reader of some slots. */
  newReader(slots: Iterable<number>): number {
    const { readers } = this.kernel;
    if (this.#readers === this.#mostReaders) {
      this.#mostReaders = Math.max(64, 2 * this.#mostReaders);
      const wider = this.reserve(WORD * this.#mostReaders);
      const old = readers.value >>> 0;
      this.bytes.copyWithin(wider, old, old + WORD * this.#readers);
      readers.value = wider;
    }
    this.setReader(this.#readers, slots);
    return this.#readers++;
  }

  /** Sets what a reader reads. It must have no answers, see `forget`. */
  setReader(reader: number, slots: Iterable<number>): void {
    const read = [...slots];
    const first = Math.min(...read);
    const from = read.length === 0 ? FINGERPRINT : this.place(first);
    const end = read.length === 0 ? FINGERPRINT : this.place(Math.max(...read) + 1);
    const mask = new Uint8Array(FINGERPRINT * Math.ceil((end - from) / FINGERPRINT));
    for (const slot of read) {
      const at = this.place(slot) - from;
      mask.fill(255, at, at + this.slotSize);
    }
    this.ints[(this.kernel.readers.value >>> 0) / WORD + reader] = this.keep([
      ...[from, mask.length],
      ...new Int32Array(mask.buffer),
    ]);
  }

  /**
   * Writes an answer to a reader for a row.
   * @param isKept whether it is remembered for rows that agree in what the reader reads
   * @returns its address
   */
  answer(reader: number, row: number, answer: ArrayLike<number>, isKept = true): number {
    if (!isKept) {
      const address = this.allocateAnswer(answer.length);
      this.ints.set(answer, address / WORD);
      return address;
    }
    const mask = this.addressAt((this.kernel.readers.value >>> 0) + WORD * reader);
    const size = this.ints[mask / WORD + 1]!;
    const entry = this.allocateAnswer(1 + size / WORD + answer.length);
    this.ints[entry / WORD] = reader;
    this.ints.set(answer, (entry + WORD + size) / WORD);
    if (4 * this.#entries++ > this.kernel.memoMask.value)
      this.#renewTable(2 * (this.kernel.memoMask.value + 1));
    return this.kernel.remember(entry, row) >>> 0;
  }

  /** Forgets all answers to some readers. */
  forget(isForgotten: (reader: number) => boolean): void {
    this.#renewTable(this.kernel.memoMask.value + 1, isForgotten);
  }

  #renewTable(places: number, isForgotten: (reader: number) => boolean = () => false): void {
    const { memo, memoMask, place } = this.kernel;
    const first = (memo.value >>> 0) / WORD;
    const table = this.ints.subarray(first, first + (memo.value === 0 ? 0 : memoMask.value + 1));
    const entries = table.length === places ? table.slice() : table;
    if (table.length === places) table.fill(0);
    else memo.value = this.reserve(WORD * places);
    memoMask.value = places - 1;
    this.#entries = 0;
    for (const entry of entries) {
      if (entry === 0 || isForgotten(this.ints[(entry >>> 0) / WORD]!)) continue;
      place(entry);
      this.#entries++;
    }
  }
}
