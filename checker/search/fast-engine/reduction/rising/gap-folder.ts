/**
 * Folds the wide gaps between rising numbers, so that a state fits its spread although an old number stays while the others rise.
 *
 * A folded gap of width g stands for every real gap above g. The numbers between two folds form an *era*, and keep their exact distances.
 * A number is stored as `era * ERA + position`, so a folded state is an ordinary state, on which the model's functions can run.
 */

import { getOrCreate, sumOf } from '../../../../language/collections.ts';
import type { Folding } from '../../../../language/spec/configuration.ts';
import type { NumberSet, RisingTables } from './rising-tables.ts';

/** Far above `MAX_FOLDED_SPREAD`, and low enough for the numbers of the first eras to be interned cheaply. */
const ERA = 2 ** 12;

/** A width that passes any constant with which a model is likely to compare a distance. */
const HUGE_WIDTH = 1_000_000;

const eraOf = (number: number): number => Math.floor(number / ERA);

export const positionOf = (number: number): number => number % ERA;

/** How to fit a set of numbers into its spread. */
interface Fold {
  readonly shift: number;
  /** The new value of the lowest number that changes; undefined if none does. */
  readonly lowestMoved: number | undefined;
  /** The number of folded gaps afterwards. */
  readonly foldedGaps: number;
}

/** Folds the numbers of one family. */
export class GapFolder {
  /** The most folded gaps that a state has had. It is at least 1, so that a test notices a step that leaps into the next era. */
  maxFoldedGaps = 1;
  readonly #tables: RisingTables;
  readonly #family: number;
  readonly #spread: number;
  readonly #folding: Folding;
  readonly #folds = new Map<NumberSet, Fold | false>();

  constructor(tables: RisingTables, family: number, spread: number, folding: Folding) {
    this.#tables = tables;
    this.#family = family;
    this.#spread = spread;
    this.#folding = folding;
  }

  /** False if the numbers do not fit their spread, even when folded. */
  foldOf(set: NumberSet): Fold | false {
    return getOrCreate(this.#folds, set, () => this.#compute(set));
  }

  #compute({ numbers }: NumberSet): Fold | false {
    const folded = fold(numbers, this.#spread, this.#folding.minGap);
    if (folded === undefined) return false;
    const foldedGaps = eraOf(folded.at(-1) ?? 0);
    this.maxFoldedGaps = Math.max(this.maxFoldedGaps, foldedGaps);
    return {
      shift: this.#tables.shiftBetween(this.#family, numbers, folded),
      lowestMoved: folded.find((number, index) => number !== numbers[index]),
      foldedGaps,
    };
  }

  /**
   * The shifts that give the folded gaps real widths, with which the model is tested. Each adds one of `extras` to one gap, and 1 to the
   * others. So do further shifts with every amount that could make a distance equal to an argument of `plus`.
   */
  unfoldings(extras: readonly number[]): readonly number[] {
    const reach = this.#spread + this.maxFoldedGaps;
    const toDistances = this.#folding.distances.flatMap((distance) =>
      Array.from({ length: Math.min(reach, distance) }, (_, index) => distance - index),
    );
    return [...new Set([...extras, ...toDistances, HUGE_WIDTH])].flatMap((extra) =>
      Array.from({ length: this.maxFoldedGaps }, (_, gap) =>
        this.#tables.idOfShift(`gap ${gap} plus ${extra}`, {
          family: this.#family,
          map: (number) =>
            positionOf(number) + eraOf(number) + (eraOf(number) > gap ? extra - 1 : 0),
        }),
      ),
    );
  }
}

/**
 * Shortens the widest gaps between ascending numbers until their positions lie between 0 and the spread.
 * @returns undefined if a folded gap would be narrower than `minGap`
 */
function fold(
  numbers: readonly number[],
  spread: number,
  minGap: number,
): readonly number[] | undefined {
  const gaps = numbers.slice(1).map((number, index) => ({
    width: positionOf(number) - positionOf(numbers[index]!),
    isFolded: eraOf(number) > eraOf(numbers[index]!),
  }));
  for (let excess = sumOf(gaps, ({ width }) => width) - spread; excess > 0; excess--) {
    const widest = gaps.reduce((wide, gap) => (gap.width > wide.width ? gap : wide));
    widest.width--;
    widest.isFolded = true;
  }
  if (gaps.some(({ width, isFolded }) => isFolded && width < minGap)) return undefined;
  const folded = numbers.length === 0 ? [] : [0];
  for (const { width, isFolded } of gaps)
    folded.push(folded.at(-1)! + width + (isFolded ? ERA : 0));
  return folded;
}
