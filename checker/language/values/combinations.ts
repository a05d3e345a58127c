/** Enumerates subsets, functions and permutations, for models with many initial states or choices. */

import { List, Map, Set } from 'immutable';
import { ModelError } from '../errors.ts';
import { a, type Validator, validateArguments } from '../validators.ts';
import { canonicalKey } from './canonical-key.ts';
import { sortedBy } from './sort-by-key.ts';

/** The longest list that these functions return. A model with more initial states or choices is too large to search. */
const MAX_RESULTS = 500_000;

type Items<Item> = readonly Item[] | Set<Item> | List<Item>;

const ITEMS: Validator = a(
  'an array, or an Immutable.js Set or List',
  (value) => Array.isArray(value) || Set.isSet(value) || List.isList(value),
);

/**
 * Returns all subsets of a collection as Immutable.js Sets, from the empty set to the full one.
 *
 * `allSubsets(servers).filter((subset) => subset.size > 1)`
 *
 * @param items the items to choose from
 */
export const allSubsets = <Item>(items: Items<Item>): readonly Set<Item>[] => {
  validateArguments('allSubsets', { items: ITEMS }, { items });
  const all = distinct(items);
  rejectTooMany('allSubsets', `subsets of ${all.length} items`, 2 ** all.length);
  let subsets = [Set<Item>()];
  for (const item of all) subsets = subsets.concat(subsets.map((subset) => subset.add(item)));
  return subsets.sort((left, right) => left.size - right.size);
};

/**
 * Returns all Immutable.js Maps that assign one of the values to each key, like `[Keys -> Values]` in TLA+.
 * @param keys the keys that every Map has
 * @param values the values to choose from
 */
export const allMaps = <Key, Value>(
  keys: Items<Key>,
  values: Items<Value>,
): readonly Map<Key, Value>[] => {
  validateArguments('allMaps', { keys: ITEMS, values: ITEMS }, { keys, values });
  const [from, to] = [distinct(keys), distinct(values)];
  const description = `functions from ${from.length} keys to ${to.length} values`;
  rejectTooMany('allMaps', description, to.length ** from.length);
  return combinationsOf(from.map((key) => to.map((value): [Key, Value] => [key, value]))).map(
    (entries) => Map(entries),
  );
};

/** The Cartesian product of some lists: `[[1, 2], [3]]` gives `[[1, 3], [2, 3]]`. */
export const combinationsOf = <Item>(
  lists: readonly (readonly Item[])[],
): readonly (readonly Item[])[] =>
  lists.reduce<readonly (readonly Item[])[]>(
    (all, list) => all.flatMap((prefix) => list.map((item) => [...prefix, item])),
    [[]],
  );

/**
 * Returns all permutations of a collection as Immutable.js Lists.
 * @param items the items to arrange
 */
export const allOrders = <Item>(items: Items<Item>): readonly List<Item>[] => {
  validateArguments('allOrders', { items: ITEMS }, { items });
  const all = distinct(items);
  const count = all.reduce((product, _, index) => product * (index + 1), 1);
  rejectTooMany('allOrders', `permutations of ${all.length} items`, count);
  return permutationsOf(all).map((permutation) => List(permutation));
};

/** All orderings of the items, starting with the given one. */
export const permutationsOf = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first, index) =>
        permutationsOf(items.toSpliced(index, 1)).map((rest) => [first, ...rest]),
      );

/** Removes duplicates, and sorts the items so that their order does not depend on how the collection was built. */
const distinct = <Item>(items: Items<Item>): readonly Item[] =>
  sortedBy(canonicalKey, [...Set(items)]);

function rejectTooMany(functionName: string, description: string, count: number): void {
  if (count > MAX_RESULTS)
    throw new ModelError(
      `${functionName}: there are ${count} ${description}, but at most ${MAX_RESULTS} can be listed. Pass fewer items, or let actions choose them one at a time.`,
    );
}
