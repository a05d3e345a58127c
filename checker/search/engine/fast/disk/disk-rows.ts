import type { KernelMemory } from '../kernel/kernel-memory.ts';
import { Rows } from '../search/rows.ts';
import type { Checkpoint, Folder } from './folder.ts';
import type { GrowingFile } from './growing-file.ts';

/** So many rows are written at once. */
const ROOM = 2 ** 10;

/** The rows of the states at one depth, the first of which has a number. */
interface Level {
  readonly name: string;
  readonly file: GrowingFile;
  readonly first: number;
}

/** The rows of states, by number: in a file for each depth, but for the new ones. */
export class DiskRows {
  readonly #memory: KernelMemory;
  readonly #folder: Folder;
  #new: Rows;
  /** The number of the first new one. */
  #stored = 0;
  #levels: Level[] = [];
  readonly #room: number;

  constructor(memory: KernelMemory, folder: Folder) {
    this.#memory = memory;
    this.#folder = folder;
    this.#new = new Rows(memory);
    this.#room = memory.reserve(ROOM * memory.rowSize);
  }

  /** Takes over the files of an earlier run. */
  resume({ states, at, end, depth }: Checkpoint): void {
    this.#stored = states;
    const { file } = at < end ? this.#level(depth, 0) : {};
    if (file)
      this.#levels = [
        { ...this.#level(depth, 0), first: end - file.written.bytes / this.#memory.rowSize },
      ];
    this.#level(depth + 1, end);
  }

  get bytes(): number {
    return this.#new.bytes;
  }

  /** The files that are needed from the state number `at` on. */
  filesFrom(at: number): readonly string[] {
    const needless = this.#levels.findLastIndex(({ first }) => first <= at);
    this.#levels = this.#levels.slice(Math.max(0, needless));
    return this.#levels.map(({ name }) => name);
  }

  add(address: number, count: number): void {
    this.#new.add(address, count);
  }

  copy(first: number, count: number, address: number): void {
    if (first >= this.#stored) {
      this.#new.copy(first - this.#stored, count, address);
      return;
    }
    const { bytes, rowSize } = this.#memory;
    const level = this.#levels.findLast((one) => one.first <= first)!;
    const rows = bytes.subarray(address, address + count * rowSize);
    level.file.read((first - level.first) * rowSize, rows);
  }

  keyOf(number: number): Int32Array {
    return this.#new.keyOf(number - this.#stored);
  }

  /** A checkpoint deletes files that are not needed. */
  forget(): void {}

  /** Puts the new rows that are kept into the file of a depth. */
  store(depth: number, isKept: (index: number) => boolean): void {
    const { bytes, rowSize } = this.#memory;
    const { file, first } = this.#level(depth, this.#stored);
    const start = this.#room;
    let to = start;
    for (let index = 0; index < this.#new.count; index++) {
      if (!isKept(index)) continue;
      this.#new.copy(index, 1, to);
      to += rowSize;
      if (to < start + ROOM * rowSize) continue;
      file.add(bytes.subarray(start, to));
      to = start;
    }
    file.add(bytes.subarray(start, to));
    this.#new = new Rows(this.#memory);
    this.#stored = first + file.written.bytes / rowSize;
  }

  /** The level at a depth: the last one, or a new one after it. */
  #level(depth: number, first: number): Level {
    const name = `rows-${depth}`;
    const last = this.#levels.at(-1);
    if (last?.name === name) return last;
    const level = { name, file: this.#folder.file(name), first };
    this.#levels.push(level);
    return level;
  }
}
