/** Lists and replaces the rising numbers of one family in a value. The family's `none` is not a number, and always stays. */

import { replaceOpaqueValues } from './replace-opaque.ts';
import { isRising, Rising } from './rising.ts';

export type Renumbering = (number: number) => number;

export const renumber = <Value>(value: Value, family: string, map: Renumbering): Value =>
  // Numbers are replaced by numbers, so the value keeps its type.
  replaceOpaqueValues(value, (opaque) =>
    isRising(opaque) && opaque.family === family && Rising.numberOf(opaque) >= 0
      ? Rising.at(family, map(Rising.numberOf(opaque)))
      : opaque,
  ) as Value;

/** Sorts numbers, and drops the duplicates. */
export const ascending = (numbers: readonly number[]): readonly number[] =>
  [...new Set(numbers)].sort((a, b) => a - b);

/** The different numbers of a family in a value, in ascending order. */
export function risingNumbers(value: unknown, family: string): readonly number[] {
  const numbers: number[] = [];
  renumber(value, family, (number) => {
    numbers.push(number);
    return number;
  });
  return ascending(numbers);
}

/**
 * Maps each number of one ascending list to that of another. Any other number keeps its distance from the next lower one, because a model
 * makes a new number by advancing an old one.
 */
export const renumberingBetween =
  (from: readonly number[], to: readonly number[]): Renumbering =>
  (number) => {
    const index = from.findLastIndex((lower) => lower <= number);
    // The subtraction comes first, because the sum of two large numbers would be rounded.
    return number - (from[index] ?? 0) + (to[index] ?? 0);
  };
