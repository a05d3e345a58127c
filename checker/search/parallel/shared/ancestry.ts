/** Records for each state its parent and 56 bits of its fingerprint, from which any thread can rebuild it. */

import { growableBuffer, growBuffer, Mutex, sharedInts } from './memory.ts';

/** A state's number is that of the thread that found it times `SPAN`, plus the number of states that this thread had found before. */
export const SPAN = 2 ** 32;

/** An entry has the parent's index, the first word of the fingerprint, and the second word with the parent's thread in its lowest byte. */
const ENTRY = 3;
const THREAD_MASK = 0xff;
export const ENTRY_BYTES = Int32Array.BYTES_PER_ELEMENT * ENTRY;

/** The parent of an initial state is this number plus its index among the initial states. */
export const ROOT = THREAD_MASK * SPAN;

/** Threads take pages of this many entries from a common pool, so that any of them can use all of the memory. */
const PAGE = 2 ** 16;
const PAGE_BYTES = PAGE * ENTRY_BYTES;
/** The pool's buffers supply the pages in turn. */
const BUFFERS = 64;

export const ancestryMemory = (threads: number, maxBytes: number) => ({
  lock: sharedInts(1),
  /** One more than the position in the pool of the page for each range of state numbers. */
  directory: sharedInts((threads * SPAN) / PAGE),
  pages: sharedInts(1),
  buffers: Array.from({ length: BUFFERS }, () =>
    growableBuffer(maxBytes / BUFFERS + 2 * PAGE_BYTES),
  ),
});

/** Only its finder writes the entry of a state. Other threads learn its number from the scheduler, whose lock orders their reads after that. */
export class Ancestry {
  readonly #memory: ReturnType<typeof ancestryMemory>;
  readonly #pages = new Map<number, Int32Array>();
  /** The page of the latest entry, and the number of its first state. */
  #page: Int32Array = sharedInts(0);
  #first = -Infinity;

  constructor(memory: ReturnType<typeof ancestryMemory>) {
    this.#memory = memory;
  }

  setParent(state: number, parent: number): void {
    const entry = this.#seek(state);
    this.#page[entry] = parent | 0;
    this.#page[entry + 2]! |= Math.floor(parent / SPAN);
  }

  parentOf(state: number): number {
    const entry = this.#seek(state);
    return (this.#page[entry + 2]! & THREAD_MASK) * SPAN + (this.#page[entry]! >>> 0);
  }

  setFingerprint(state: number, words: Int32Array, from: number): void {
    const entry = this.#seek(state);
    this.#page[entry + 1] = words[from]!;
    this.#page[entry + 2]! |= words[from + 1]! & ~THREAD_MASK;
  }

  hasFingerprint(state: number, words: Int32Array, from: number): boolean {
    const entry = this.#seek(state);
    const difference = (this.#page[entry + 2]! ^ words[from + 1]!) & ~THREAD_MASK;
    return this.#page[entry + 1] === words[from] && difference === 0;
  }

  /** Selects the page of a state, and returns the index of its entry there. */
  #seek(state: number): number {
    if (state < this.#first || state >= this.#first + PAGE) {
      const number = Math.floor(state / PAGE);
      this.#page = this.#pages.get(number) ?? this.#open(number);
      this.#first = number * PAGE;
    }
    return ENTRY * ((state - this.#first) | 0);
  }

  #open(number: number): Int32Array {
    const { lock, directory, pages, buffers } = this.#memory;
    // The numbers after a thread's last page are those of the next thread.
    const isLast = ((number + 1) * PAGE) % SPAN === 0;
    return new Mutex(lock).withLock(() => {
      const isNew = directory[number] === 0;
      const position = isNew ? pages[0]! : directory[number]! - 1;
      const buffer = buffers[position % BUFFERS]!;
      const offset = Math.floor(position / BUFFERS) * PAGE_BYTES;
      if (isNew) {
        growBuffer(buffer, isLast ? Infinity : offset + PAGE_BYTES);
        directory[number] = ++pages[0]!;
      }
      const page = new Int32Array(buffer, offset, PAGE * ENTRY);
      this.#pages.set(number, page);
      return page;
    });
  }
}
