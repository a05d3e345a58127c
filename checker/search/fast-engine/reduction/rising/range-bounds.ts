/**
 * Extracts the bounds on rising numbers (monotonic counters, such as terms) from a configuration. Each bound limits the range (maximum
 * minus minimum) of one family of numbers, and selects that family for normalisation.
 */

import type { Configuration } from '../../../../language/spec/configuration.ts';

/** A bound on the range of a family: how far apart the rising numbers in one state may be. */
export interface RangeBound {
  /** The index of the bound in the configuration. */
  readonly bound: number;
  readonly family: number;
  readonly limit: number;
  /** Whether the range is measured from 0 instead of from the minimum in the state. */
  readonly isFromZero: boolean;
}

/** The families of rising numbers whose range is bounded, in the order of the bounds. */
export const familiesOf = ({ bounds }: Configuration): readonly string[] =>
  bounds.flatMap(({ measure }) => (measure.type === 'range' ? [measure.family] : []));

export const rangeBoundsOf = (configuration: Configuration): readonly RangeBound[] => {
  const families = familiesOf(configuration);
  return configuration.bounds.flatMap(({ measure, limit }, bound) => {
    if (measure.type !== 'range') return [];
    return {
      bound,
      limit,
      family: families.indexOf(measure.family),
      isFromZero: measure.fromFirst,
    };
  });
};
