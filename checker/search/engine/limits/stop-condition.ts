import type { Configuration } from '../../../language/spec/configuration.ts';
import { isWitness } from '../../semantics/evaluate-predicate.ts';
import type { SearchOptions } from '../result.ts';

/**
 * Returns a test for whether a search may stop, given the indices of the properties with a violation or witness so far. A search stops at
 * the first violation, or, for a variant, at a violation of the property that it is expected to violate.
 */
export const stopConditionFor = (
  { properties, violates: expectedViolation }: Configuration,
  {
    covers: coverageFunction,
    keepGoing = coverageFunction !== undefined,
  }: Pick<SearchOptions, 'covers' | 'keepGoing'>,
): ((decidedProperties: readonly number[]) => boolean) => {
  const target = properties.findIndex(({ name }) => name === expectedViolation);
  return (decidedProperties) =>
    !keepGoing &&
    decidedProperties.some((index) =>
      target < 0 ? !isWitness(properties[index]!.kind) : index === target,
    );
};
