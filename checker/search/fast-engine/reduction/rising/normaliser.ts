import { ABSENT, type ShiftedValues, shiftOf } from './shifted-values.ts';

/**
 * Shifts the rising numbers (monotonic counters) of a state so that each family's minimum is 0. States that differ only by such shifts then
 * share a representative, which can make an infinite state space finite. A state is a vector of value ids, one for each slot.
 */
export class Normaliser {
  readonly #families: number;
  /** The image table of each slot. */
  readonly #values: readonly ShiftedValues[];

  constructor(families: number, values: readonly ShiftedValues[]) {
    this.#families = families;
    this.#values = values;
  }

  get width(): number {
    return this.#values.length;
  }

  valuesOf(slot: number): ShiftedValues {
    return this.#values[slot]!;
  }

  /** Replaces a state with its representative in place, and returns a bit mask of the families that were shifted. */
  normalize(state: Int32Array): number {
    let shifted = 0;
    for (let family = 0; family < this.#families; family++) {
      const min = this.minIn(state, family);
      if (min === 0 || min === ABSENT) continue;
      shifted |= 1 << family;
      this.imageOf(state, shiftOf(family, -min, this.#families), state);
    }
    return shifted;
  }

  /** The minimum of a family in a state, or ABSENT. */
  minIn(state: Int32Array, family: number): number {
    let min = ABSENT;
    for (let slot = 0; slot < this.#values.length; slot++) {
      const value = this.#values[slot]!.minOf(state[slot]!, family);
      if (value < min) min = value;
    }
    return min;
  }

  /** The maximum of a family in a state, or -1. */
  maxIn(state: Int32Array, family: number): number {
    let max = -1;
    for (let slot = 0; slot < this.#values.length; slot++) {
      const value = this.#values[slot]!.maxOf(state[slot]!, family);
      if (value > max) max = value;
    }
    return max;
  }

  /** Writes the shifted state into `into`, which may be the same array. */
  imageOf(state: Int32Array, shift: number, into: Int32Array): void {
    for (let slot = 0; slot < this.#values.length; slot++)
      into[slot] = this.#values[slot]!.image(state[slot]!, shift);
  }
}
