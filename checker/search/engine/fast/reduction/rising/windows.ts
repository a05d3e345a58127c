/**
 * Extracts the bounds on rising numbers (monotonic counters, such as terms) from a configuration. Each bound limits the spread (maximum
 * minus minimum) of one family of numbers, and selects that family for normalisation.
 */

import type { Configuration } from '../../../../../language/spec/configuration.ts';

/** A bound on the spread of a family: how far apart the rising numbers in one state may be. */
export interface Window {
  /** The index of the bound in the configuration. */
  readonly bound: number;
  readonly family: number;
  readonly limit: number;
  /** Whether the spread is measured from 0 instead of from the minimum in the state. */
  readonly fromFirst: boolean;
}

/** The families of rising numbers whose spread is bounded, in the order of the bounds. */
export const familiesOf = ({ bounds }: Configuration): readonly string[] =>
  bounds.flatMap(({ measure }) => (measure.type === 'range' ? [measure.family] : []));

export const windowsOf = (configuration: Configuration): readonly Window[] => {
  const families = familiesOf(configuration);
  return configuration.bounds.flatMap(({ measure, limit }, bound) => {
    if (measure.type !== 'range') return [];
    return { bound, limit, family: families.indexOf(measure.family), fromFirst: measure.fromFirst };
  });
};
