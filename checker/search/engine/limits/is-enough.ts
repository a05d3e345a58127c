import type { Configuration } from '../../../language/spec/configuration.ts';
import { isWitness } from '../../semantics/judge.ts';
import type { SearchOptions } from '../result.ts';

/**
 * Returns a function that says whether a search may end, given the numbers of the properties with a path so far. A search ends at the
 * first violation; that of a variant, at the violation of the property that it must violate.
 */
export const isEnoughFor = (
  { properties, violates }: Configuration,
  { covers, keepGoing = covers !== undefined }: Pick<SearchOptions, 'covers' | 'keepGoing'>,
): ((found: readonly number[]) => boolean) => {
  const target = properties.findIndex(({ name }) => name === violates);
  return (found) =>
    !keepGoing &&
    found.some((number) => (target < 0 ? !isWitness(properties[number]!.kind) : number === target));
};
