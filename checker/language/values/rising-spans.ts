/**
 * Measures and shifts the rising numbers (terms, ballots, epochs) in a state, so that states that differ only by an offset can be merged.
 */

import { ProcessId } from './process-id.ts';
import { replaceOpaqueValues } from './replace-opaque.ts';
import { Rising } from './rising.ts';

/** The minimum and the maximum of a family of rising numbers. */
export interface RisingSpan {
  readonly min: number;
  readonly max: number;
}

/** The range of each family of rising numbers in some values. A family's placeholder for "no value yet" (`none`) does not count. */
export function risingSpans(...values: readonly unknown[]): ReadonlyMap<string, RisingSpan> {
  const spans = new Map<string, RisingSpan>();
  for (const value of values)
    replaceOpaqueValues(value, (opaque) => {
      if (opaque instanceof ProcessId) return opaque;
      const number = Rising.numberOf(opaque);
      if (!Number.isFinite(number)) return opaque;
      const { min, max } = spans.get(opaque.family) ?? { min: number, max: number };
      spans.set(opaque.family, { min: Math.min(min, number), max: Math.max(max, number) });
      return opaque;
    });
  return spans;
}

/** The greatest number of a family in some values, or 0 if they have none. */
export const highestNumber = (values: readonly unknown[], family: string): number =>
  risingSpans(...values).get(family)?.max ?? 0;

/**
 * Adds an amount to all rising numbers of a family in a value; a family's `none` stays.
 * @param shift the amount for each family, which may be negative
 */
export const shiftRising = <Value>(value: Value, shift: ReadonlyMap<string, number>): Value =>
  // Numbers are replaced by numbers, so the value keeps its type.
  replaceOpaqueValues(value, (opaque) => {
    if (opaque instanceof ProcessId) return opaque;
    const offset = shift.get(opaque.family) ?? 0;
    return offset === 0 ? opaque : Rising.at(opaque.family, Rising.numberOf(opaque) + offset);
  }) as Value;
