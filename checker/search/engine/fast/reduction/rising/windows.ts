import type { Configuration } from '../../../../../language/spec/configuration.ts';

/** A bound on the spread of a family: how far apart the rising numbers in one state may be. */
export interface Window {
  /** The index of the bound in the configuration. */
  readonly bound: number;
  readonly family: number;
  readonly limit: number;
  /** Whether 0 counts as the least number even if the state does not have it. */
  readonly fromFirst: boolean;
}

/** The families of rising numbers whose spread is bounded, in the order of the bounds. */
export const familiesOf = ({ bounds }: Configuration): readonly string[] =>
  bounds.flatMap(({ measure }) => (measure.over === 'spread' ? [measure.family] : []));

/** The bounds on the spread of rising numbers. */
export const windowsOf = (configuration: Configuration): readonly Window[] => {
  const families = familiesOf(configuration);
  return configuration.bounds.flatMap(({ measure, limit }, bound) =>
    measure.over === 'spread'
      ? [
          {
            bound,
            limit,
            family: families.indexOf(measure.family),
            fromFirst: measure.fromFirst,
          },
        ]
      : [],
  );
};
