/// <reference lib="es2024.sharedmemory" />

/** The building blocks of everything that threads share: buffers that grow in place, and locks. */

export const sharedInts = (length: number): Int32Array =>
  new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * length));

export const sharedFloats = (length: number): Float64Array =>
  new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT * length));

/** An empty buffer, which reserves only address space. */
export const growableBuffer = (maxBytes: number): SharedArrayBuffer =>
  new SharedArrayBuffer(0, { maxByteLength: Math.ceil(maxBytes) });

/**
 * The caller must hold the lock of the buffer.
 * @throws RangeError that `isOutOfMemory` recognises
 */
export function growBuffer(buffer: SharedArrayBuffer, bytes: number): void {
  try {
    buffer.grow(bytes);
  } catch (cause) {
    throw new RangeError('Array buffer allocation failed: no shared memory is left', { cause });
  }
}

const FREE = 0;
const LOCKED = 1;
const CONTENDED = 2;

/** Most locks are held for microseconds, which is less than it takes to fall asleep. */
const SPINS = 200;

/** A lock in the first element of a shared array. Whatever a thread writes before it unlocks is visible to the next one that locks. */
export class Mutex {
  readonly #state: Int32Array;

  constructor(state: Int32Array) {
    this.#state = state;
  }

  tryLock(): boolean {
    return Atomics.compareExchange(this.#state, 0, FREE, LOCKED) === FREE;
  }

  lock(): void {
    for (let spin = 0; spin < SPINS; spin++)
      if (Atomics.load(this.#state, 0) === FREE && this.tryLock()) return;
    while (Atomics.exchange(this.#state, 0, CONTENDED) !== FREE)
      Atomics.wait(this.#state, 0, CONTENDED);
  }

  unlock(): void {
    if (Atomics.exchange(this.#state, 0, FREE) === CONTENDED) Atomics.notify(this.#state, 0, 1);
  }

  withLock<Result>(run: () => Result): Result {
    this.lock();
    try {
      return run();
    } finally {
      this.unlock();
    }
  }
}
