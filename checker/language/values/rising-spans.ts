/**
 * Measures and shifts the rising numbers (terms, ballots, epochs) in a state, so that states that differ only by an offset can be merged.
 */

import { ProcessId } from './process-id.ts';
import { replaceOpaqueValues } from './replace-opaque.ts';
import { Rising } from './rising.ts';

/** The minimum and the maximum of a family of rising numbers. */
export interface RisingSpan {
  readonly least: number;
  readonly greatest: number;
}

/** The span of each family of rising numbers in some values. A family's `none` does not count. */
export function risingSpans(...values: readonly unknown[]): ReadonlyMap<string, RisingSpan> {
  const spans = new Map<string, RisingSpan>();
  for (const value of values)
    replaceOpaqueValues(value, (one) => {
      if (one instanceof ProcessId) return one;
      const number = Rising.numberOf(one);
      if (!Number.isFinite(number)) return one;
      const { least, greatest } = spans.get(one.family) ?? { least: number, greatest: number };
      spans.set(one.family, {
        least: Math.min(least, number),
        greatest: Math.max(greatest, number),
      });
      return one;
    });
  return spans;
}

/**
 * Adds an amount to all rising numbers of a family in a value; a family's `none` stays.
 * @param shift the amount for each family, which may be negative
 */
export const shiftRising = <Value>(value: Value, shift: ReadonlyMap<string, number>): Value =>
  // Numbers are replaced by numbers, so the value keeps its type.
  replaceOpaqueValues(value, (one) => {
    if (one instanceof ProcessId) return one;
    const by = shift.get(one.family) ?? 0;
    return by === 0 ? one : Rising.at(one.family, Rising.numberOf(one) + by);
  }) as Value;
