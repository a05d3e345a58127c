import type { IndexPath } from '../core/parent-pointers.ts';
import type { AppendOnlyFile } from './append-only-file.ts';

/** A parent pointer is one number: parent * STEPS + step index, or -1 - index for an initial state. */
const STEPS = 2 ** 21;
export const PARENT_BYTES = 8;

/**
 * Records how each state of a `--disk` search was first reached, so that a counterexample can be reconstructed. All but the newest pointers
 * are in a file.
 */
export class DiskParentPointers {
  readonly #file: AppendOnlyFile;
  #buffer: number[] = [];

  constructor(file: AppendOnlyFile) {
    this.#file = file;
  }

  get bytes(): number {
    return PARENT_BYTES * this.#buffer.length;
  }

  begin(number: number): void {
    this.#buffer.push(-1 - number);
  }

  /** Adds a state whose parent a later call of `expanded` supplies. */
  add(step: number): void {
    this.#buffer.push(step);
  }

  expanded(state: number, children: number): void {
    for (let index = this.#buffer.length - children; index < this.#buffer.length; index++)
      this.#buffer[index]! += state * STEPS;
  }

  /** Appends the new pointers that are kept to the file. */
  store(isKept: (index: number) => boolean): void {
    this.#file.add(Float64Array.from(this.#buffer.filter((_, index) => isKept(index))));
    this.#buffer = [];
  }

  indexPathTo(state: number): IndexPath {
    const steps: number[] = [];
    let pointer = this.#pointerOf(state);
    while (pointer >= 0) {
      steps.push(pointer % STEPS);
      pointer = this.#pointerOf(Math.floor(pointer / STEPS));
    }
    return [-1 - pointer, ...steps.reverse()];
  }

  #pointerOf(state: number): number {
    const storedCount = this.#file.extent.bytes / PARENT_BYTES;
    if (state >= storedCount) return this.#buffer[state - storedCount]!;
    const pointer = new Float64Array(1);
    this.#file.read(PARENT_BYTES * state, pointer);
    return pointer[0]!;
  }
}
