import { type Kernel, kernelIn, newMemory } from '../kernel/kernel.ts';

/** The regions that all parts together have, and the bytes of a line, see `kernel/source/key-set.ts`. */
const REGIONS = 2 ** 11;
const LINE = 64;
const KEYS_TO_LINE = 6;
const FIRST_LINES = 16;

/** Smaller parts grow by half, larger ones by a quarter. */
const SMALL = 2 ** 30;

/** The most keys that a part takes at once. */
const MOST_KEYS = 2 ** 12;

/** How full a region may be on average, as far as chance lets others be fuller by this many times the square root. */
const MOST_LOAD = 0.88;
const DEVIATION = 6;

/** A part with more than this many regions is divided before it is larger than this. Only a divided set can have more than 4 GB. */
const FEWEST_REGIONS = REGIONS / 4;
const MOST_UNDIVIDED = 2 ** 30;

/** So many bits of a key tell it from others. */
export const FINGERPRINT_BITS = 91;

/** The keys of the states found so far, with about 13 bytes for each. */
export class VisitedSet {
  readonly #parts: Part[] = [new Part(0, REGIONS, FIRST_LINES)];
  readonly #mostUndivided: number;

  /** @param mostUndivided the bytes from which on a part is divided */
  constructor(mostUndivided = MOST_UNDIVIDED) {
    this.#mostUndivided = mostUndivided;
  }

  /**
   * Adds keys.
   * @param keys four integers for each
   * @param fresh receives the numbers of those that were new, in ascending order
   * @returns how many were new
   * @throws RangeError if there is no memory left
   */
  add(keys: Int32Array, fresh: Int32Array): number {
    const parts = this.#parts;
    let found = 0;
    for (let first = 0; 4 * first < keys.length; first += MOST_KEYS) {
      const some = keys.subarray(4 * first, 4 * (first + MOST_KEYS));
      const before = found;
      for (let at = 0; at < parts.length; at++) {
        while (!parts[at]!.fits(some.length / 4)) {
          const { regions, bytes } = parts[at]!;
          const isTooLarge = regions > FEWEST_REGIONS && bytes >= this.#mostUndivided;
          if (isTooLarge) parts.push(parts[at]!.divide());
          else parts[at]!.grow();
        }
        found += parts[at]!.add(some, first, fresh, found);
      }
      if (parts.length > 1) fresh.subarray(before, found).sort();
    }
    return found;
  }

  /** The size of the lines in use. */
  get bytes(): number {
    return this.#parts.reduce((sum, { bytes, size }) => sum + Math.min(bytes, LINE * size), 0);
  }

  /** Forgets all keys, and keeps the memory for others. */
  clear(): void {
    for (const part of this.#parts) part.clear();
  }
}

/** Some neighbouring regions of the set, in a memory of their own. */
class Part {
  readonly #memory = newMemory();
  readonly #kernel: Kernel = kernelIn(this.#memory, {
    learn: () => 0,
    enable: () => 0,
  });
  readonly #ints = new Int32Array(this.#memory.buffer);
  /** The number of keys; after a division nearly. */
  size = 0;

  constructor(first: number, regions: number, lines: number) {
    this.#kernel.firstRegion.value = first;
    this.#kernel.regions.value = regions;
    this.#kernel.lines.value = lines;
  }

  /** Adds those keys that belong here. @param first the number of the first key */
  add(keys: Int32Array, first: number, fresh: Int32Array, to: number): number {
    const { input, fresh: result, insert } = this.#kernel;
    this.#ints.set(keys, input.value / 4);
    const count = insert(keys.length / 4, first);
    fresh.set(this.#ints.subarray(result.value / 4, result.value / 4 + count), to);
    this.size += count;
    return count;
  }

  fits(more: number): boolean {
    const { regions, lines } = this.#kernel;
    const places = KEYS_TO_LINE * lines.value;
    const most = MOST_LOAD * places - DEVIATION * Math.sqrt(places);
    return this.size + more < regions.value * most;
  }

  get regions(): number {
    return this.#kernel.regions.value;
  }

  get bytes(): number {
    return LINE * this.regions * this.#kernel.lines.value;
  }

  clear(): void {
    const first = this.#kernel.table.value / 4;
    this.#ints.fill(0, first, first + this.bytes / 4);
    this.size = 0;
  }

  grow(): void {
    const { table, regions, lines, grow } = this.#kernel;
    const factor = this.bytes < SMALL ? 1.5 : 1.25;
    const more = Math.ceil(factor * lines.value);
    // One region more, where the others are put aside as they move.
    if (table.value + LINE * more * (regions.value + 1) > 4 * this.#ints.length)
      throw new RangeError('Array buffer allocation failed: no memory is left for more states');
    grow(more);
  }

  /** Gives the second half of the regions to a new part. */
  divide(): Part {
    const { table, firstRegion, regions, lines } = this.#kernel;
    const half = regions.value / 2;
    const other = new Part(firstRegion.value + half, half, lines.value);
    regions.value = half;
    const from = (table.value + this.bytes) / 4;
    other.#ints.set(this.#ints.subarray(from, from + this.bytes / 4), table.value / 4);
    this.size /= 2;
    other.size = this.size;
    return other;
  }
}
