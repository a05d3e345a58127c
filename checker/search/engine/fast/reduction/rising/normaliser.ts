import { ABSENT, type ShiftedValues, shiftOf } from './shifted-values.ts';

/**
 * Shifts the rising numbers of a state so that the least one of each family is 0. States that differ only by shifts get one
 * representative.
 */
export class Normaliser {
  readonly #families: number;
  /** For each slot, the values that it has. */
  readonly #values: readonly ShiftedValues[];

  constructor(families: number, values: readonly ShiftedValues[]) {
    this.#families = families;
    this.#values = values;
  }

  get width(): number {
    return this.#values.length;
  }

  /** The values of a slot. */
  valuesOf(slot: number): ShiftedValues {
    return this.#values[slot]!;
  }

  /**
   * Replaces a state by its representative.
   * @returns the families that were shifted, as bits
   */
  normalize(state: Int32Array): number {
    let shifted = 0;
    for (let family = 0; family < this.#families; family++) {
      const least = this.leastIn(state, family);
      if (least === 0 || least === ABSENT) continue;
      shifted |= 1 << family;
      this.imageOf(state, shiftOf(family, -least, this.#families), state);
    }
    return shifted;
  }

  /** The least number of a family in a state, or ABSENT. */
  leastIn(state: Int32Array, family: number): number {
    let least = ABSENT;
    for (let slot = 0; slot < this.#values.length; slot++) {
      const here = this.#values[slot]!.least(state[slot]!, family);
      if (here < least) least = here;
    }
    return least;
  }

  /** The greatest number of a family in a state, or -1. */
  greatestIn(state: Int32Array, family: number): number {
    let greatest = -1;
    for (let slot = 0; slot < this.#values.length; slot++) {
      const here = this.#values[slot]!.greatest(state[slot]!, family);
      if (here > greatest) greatest = here;
    }
    return greatest;
  }

  /** Writes the shifted state into `into`, which may be the same array. */
  imageOf(state: Int32Array, shift: number, into: Int32Array): void {
    for (let slot = 0; slot < this.#values.length; slot++)
      into[slot] = this.#values[slot]!.image(state[slot]!, shift);
  }
}
