/** Helpers for common invariants, such as uniqueness and monotonicity, that explain their failures in the counterexample. */

import { List, Map } from 'immutable';
import { DynamicVariable } from '../dynamic-variable.ts';
import { a, aFunction, aFunctionThatReturns, validateArguments } from '../validators.ts';
import { canonicalKey } from '../values/canonical-key.ts';
import { formatModelValue } from '../values/format.ts';
import type { Rising } from '../values/rising.ts';
import { because, type Verdict } from './because.ts';

/**
 * Tests that no two items have the same key, such as two leaders of one term.
 *
 * `invariant('at most one leader is elected in a term', (_, { history }) => onePer(history.elected, ({ term }) => term))`
 *
 * @param facts the items, usually a set that `remember` has collected
 * @param keyOf returns the key of an item. Keys are compared by value, so a key may be an array such as `[term, index]`.
 * @param explain describes two clashing items for the report. By default, both are printed.
 */
export function onePer<Fact>(
  facts: Iterable<Fact>,
  keyOf: (fact: Fact) => unknown,
  explain = (first: Fact, second: Fact): string => `${formatPair(first, second)} have the same key`,
): Verdict {
  const factsByKey = new globalThis.Map<string, Fact>();
  for (const first of facts) {
    const key = canonicalKey(keyOf(first));
    const second = factsByKey.get(key);
    if (second !== undefined) return because(explain(second, first));
    factsByKey.set(key, first);
  }
  onePerListener.value?.(facts, [...factsByKey.values()], keyOf);
  return true;
}

/**
 * Receives each call of `onePer` that found no duplicate key, so that one that cannot fail is reported. @param all the facts as an array
 */
export type OnePerListener = (
  facts: Iterable<unknown>,
  all: readonly unknown[],
  keyOf: (fact: never) => unknown,
) => void;

export const onePerListener = new DynamicVariable<OnePerListener | undefined>(undefined);

/**
 * Tests a condition on every combination of an item from one collection with an item from another.
 *
 * `everyPair(history.committed, history.elected, (entry, leader) => …)`
 *
 * @param firstItems the first collection
 * @param secondItems the second collection.
 * @param holds the condition. If both collections contain an item, that item is also paired with itself.
 */
export function everyPair<First, Second>(
  firstItems: Iterable<First>,
  secondItems: Iterable<Second>,
  holds: (first: First, second: Second) => Verdict,
): Verdict {
  // An iterator, such as `map.values()`, yields its items only once.
  let seconds: readonly Second[] | undefined;
  for (const first of firstItems) {
    seconds ??= [...secondItems];
    for (const second of seconds) {
      const verdict = holds(first, second);
      if (verdict === false)
        return because(`the condition is false for ${formatPair(first, second)}`);
      if (verdict !== true) return verdict;
    }
  }
  return true;
}

/**
 * Tests that at most one element of a collection satisfies a condition.
 *
 * `invariant("one client is inside", ({ client }) => noTwo(client, (phase) => phase === "inside"))`
 *
 * @param all an array, or an Immutable.js `Map` or `List`, such as the processes of a role
 * @param is the condition. It receives an element and its key or index.
 */
export function noTwo<Key, Value>(
  all: { entries(): Iterable<readonly [Key, Value]> },
  is: (value: Value, key: Key) => boolean,
): Verdict {
  validateArguments('noTwo', NO_TWO, { all, is });
  const found = Array.from(all.entries()).filter(([key, value]) => {
    const result: unknown = is(value, key);
    if (result === undefined)
      validateArguments('noTwo', { is: aFunctionThatReturns('Return true or false') }, { is });
    return result;
  });
  const names = found.map(([key]) => formatModelValue(key));
  return names.length < 2 || because(`it is true of ${names.join(' and ')}`);
}

const NO_TWO = {
  all: a(
    'an array, or an Immutable.js Map or List',
    (value) => Array.isArray(value) || Map.isMap(value) || List.isList(value),
  ),
  is: aFunction,
};

const formatPair = (first: unknown, second: unknown): string =>
  `${formatModelValue(first)} and ${formatModelValue(second)}`;

/**
 * Tests that a step does not decrease a number or a rising number.
 * @param before the value before the step
 * @param after the value after it, of the same type
 */
export const neverFalls = <Value extends number | Rising>(before: Value, after: Value): Verdict =>
  after >= before || because(`it went from ${before} back to ${after}`);
