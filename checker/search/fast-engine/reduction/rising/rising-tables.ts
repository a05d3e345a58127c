/** Interns the sets of rising numbers and the shifts that one search meets, so that the search only looks them up. */

import { getOrCreate } from '../../../../language/collections.ts';
import {
  ascending,
  type Renumbering,
  renumberingBetween,
} from '../../../../language/values/renumbering.ts';

/** The minimum of a family that does not occur. It exceeds every real number. */
export const NO_MINIMUM = 2 ** 53;

/** The different numbers of one family in a value. */
export interface NumberSet {
  readonly id: number;
  /** In ascending order. */
  readonly numbers: readonly number[];
  /** NO_MINIMUM for the empty set. */
  readonly min: number;
  /** -1 for the empty set. */
  readonly max: number;
}

/** A renumbering of one family, which is given by its index. */
interface Shift {
  readonly family: number;
  readonly map: Renumbering;
  /** Present if it adds this to every number. */
  readonly offset?: number;
  /** Present if it renumbers several families: the shift of each. The other fields are then those of the first. */
  readonly parts?: readonly number[];
}

export class RisingTables {
  readonly families: readonly string[];
  readonly #sets = new Map<string, NumberSet>();
  /** By the ids of two sets. */
  readonly #unions: NumberSet[][] = [];
  readonly empty = this.setOf([]);
  /** By id. The first is the identity. */
  readonly #shifts: Shift[] = [{ family: 0, map: (number) => number, offset: 0 }];
  /** For each family, the ids of its shifts by their offsets or names. */
  readonly #shiftIds: readonly Map<number | string, number>[];

  constructor(families: readonly string[]) {
    this.families = families;
    this.#shiftIds = families.map(() => new Map());
  }

  /** @param numbers different numbers, in ascending order */
  setOf(numbers: readonly number[]): NumberSet {
    return getOrCreate(this.#sets, numbers.join(), () => ({
      id: this.#unions.push([]) - 1,
      numbers,
      min: numbers[0] ?? NO_MINIMUM,
      max: numbers.at(-1) ?? -1,
    }));
  }

  readonly union = (a: NumberSet, b: NumberSet): NumberSet => {
    const unions = this.#unions[a.id]!;
    unions[b.id] ??= this.setOf(ascending([...a.numbers, ...b.numbers]));
    return unions[b.id]!;
  };

  shiftAt(id: number): Shift {
    return this.#shifts[id]!;
  }

  /** @param key identifies the shift within its family */
  idOfShift(key: number | string, shift: Shift): number {
    return getOrCreate(this.#shiftIds[shift.family]!, key, () => this.#shifts.push(shift) - 1);
  }

  /** The id of the shift that adds an offset to every number of a family. */
  shiftBy(family: number, offset: number): number {
    return (
      this.#shiftIds[family]!.get(offset) ??
      this.idOfShift(offset, { family, offset, map: (number) => number + offset })
    );
  }

  /** The id of the shift that applies one shift to each of several families. */
  readonly compose = (parts: readonly number[]): number =>
    parts.length === 1
      ? parts[0]!
      : this.idOfShift(`shifts ${parts}`, { ...this.shiftAt(parts[0]!), parts });

  /** The id of the shift that turns one ascending list of numbers into another. */
  shiftBetween(family: number, from: readonly number[], to: readonly number[]): number {
    return this.idOfShift(`${from} to ${to}`, { family, map: renumberingBetween(from, to) });
  }
}
