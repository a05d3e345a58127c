/** The queue of a breadth-first `--disk` search. Each state is a row of bytes: its fingerprint and the ids of its values. */

import { Rows } from '../core/rows.ts';
import type { KernelMemory } from '../kernel/kernel-memory.ts';
import type { AppendOnlyFile } from './append-only-file.ts';
import type { Checkpoint, Folder } from './folder.ts';

/** The number of rows that are written at once. */
const BUFFERED_ROWS = 2 ** 10;

/** The rows of the states at one depth. `first` is the number of the first state. */
interface Level {
  readonly name: string;
  readonly file: AppendOnlyFile;
  readonly first: number;
}

/** The rows of a search on disk, indexed by state number. All but the newest are in files, one for each depth. */
export class DiskRows {
  readonly #memory: KernelMemory;
  readonly #folder: Folder;
  #pendingRows: Rows;
  /** The number of the first state that is not yet in a file. */
  #storedCount = 0;
  #levels: Level[] = [];
  readonly #buffer: number;

  constructor(memory: KernelMemory, folder: Folder) {
    this.#memory = memory;
    this.#folder = folder;
    this.#pendingRows = new Rows(memory);
    this.#buffer = memory.reserve(BUFFERED_ROWS * memory.rowSize);
  }

  /** Adopts the files of a checkpoint, whose `at` is the next state to expand. */
  resume({ states, at: cursor, end, depth }: Checkpoint): void {
    this.#storedCount = states;
    if (cursor < end) {
      const level = this.#level(depth, 0);
      this.#levels = [{ ...level, first: end - level.file.extent.bytes / this.#memory.rowSize }];
    }
    this.#level(depth + 1, end);
  }

  get bytes(): number {
    return this.#pendingRows.bytes;
  }

  /** Drops the levels before the one that contains state `cursor`, and returns the file names of the rest. */
  filesFrom(cursor: number): readonly string[] {
    const current = this.#levels.findLastIndex(({ first }) => first <= cursor);
    this.#levels = this.#levels.slice(Math.max(0, current));
    return this.#levels.map(({ name }) => name);
  }

  add(address: number, count: number): void {
    this.#pendingRows.add(address, count);
  }

  copy(first: number, count: number, address: number): void {
    if (first >= this.#storedCount) {
      this.#pendingRows.copy(first - this.#storedCount, count, address);
      return;
    }
    const { bytes, rowSize } = this.#memory;
    const level = this.#levels.findLast((candidate) => candidate.first <= first)!;
    const rows = bytes.subarray(address, address + count * rowSize);
    level.file.read((first - level.first) * rowSize, rows);
  }

  fingerprintOf(number: number): Int32Array {
    return this.#pendingRows.fingerprintOf(number - this.#storedCount);
  }

  /** There is nothing to do, because a checkpoint deletes the files that are no longer needed. */
  release(): void {}

  /** Appends the new rows that are kept to the file for a depth. */
  store(depth: number, isKept: (index: number) => boolean): void {
    const { bytes, rowSize } = this.#memory;
    const { file, first } = this.#level(depth, this.#storedCount);
    const start = this.#buffer;
    let to = start;
    for (let index = 0; index < this.#pendingRows.count; index++) {
      if (!isKept(index)) continue;
      this.#pendingRows.copy(index, 1, to);
      to += rowSize;
      if (to < start + BUFFERED_ROWS * rowSize) continue;
      file.add(bytes.subarray(start, to));
      to = start;
    }
    file.add(bytes.subarray(start, to));
    this.#pendingRows = new Rows(this.#memory);
    this.#storedCount = first + file.extent.bytes / rowSize;
  }

  /** The level for a depth, which is either the last one or a new one. */
  #level(depth: number, first: number): Level {
    const name = `rows-${depth}`;
    const last = this.#levels.at(-1);
    if (last?.name === name) return last;
    const level = { name, file: this.#folder.file(name), first };
    this.#levels.push(level);
    return level;
  }
}
