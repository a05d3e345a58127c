import type { IndexPath } from '../search/parent-pointers.ts';
import type { GrowingFile } from './growing-file.ts';

/** An origin is one number: that of the state before, and that of the step from there; of an initial state only its own, below 0. */
const STEPS = 2 ** 21;
export const PARENT_BYTES = 8;

/** How each state was found: in a file, but for the new ones. */
export class DiskParentPointers {
  readonly #file: GrowingFile;
  #new: number[] = [];

  constructor(file: GrowingFile) {
    this.#file = file;
  }

  get bytes(): number {
    return PARENT_BYTES * this.#new.length;
  }

  begin(number: number): void {
    this.#new.push(-1 - number);
  }

  /** Adds the next state. `expanded` says later from which one it was found. */
  add(step: number): void {
    this.#new.push(step);
  }

  expanded(state: number, found: number): void {
    for (let at = this.#new.length - found; at < this.#new.length; at++)
      this.#new[at]! += state * STEPS;
  }

  /** Puts those of the new ones that are kept into the file. */
  store(isKept: (index: number) => boolean): void {
    this.#file.add(Float64Array.from(this.#new.filter((_, index) => isKept(index))));
    this.#new = [];
  }

  indexPathTo(state: number): IndexPath {
    return this.statesTo(state).map((one) => {
      const origin = this.#of(one);
      return origin < 0 ? -1 - origin : origin % STEPS;
    });
  }

  statesTo(state: number): readonly number[] {
    const indexPath = [state];
    for (let origin = this.#of(state); origin >= 0; origin = this.#of(indexPath.at(-1)!))
      indexPath.push(Math.floor(origin / STEPS));
    return indexPath.reverse();
  }

  #of(state: number): number {
    const stored = this.#file.written.bytes / PARENT_BYTES;
    if (state >= stored) return this.#new[state - stored]!;
    const origin = new Float64Array(1);
    this.#file.read(PARENT_BYTES * state, origin);
    return origin[0]!;
  }
}
