/** Helpers for common invariants, such as uniqueness and monotonicity, that explain their failures in the counterexample. */

import { List, Map } from 'immutable';
import { DynamicVariable } from '../dynamic-variable.ts';
import { a, aFunction, aFunctionThatReturns, validateArguments } from '../validators.ts';
import { canonicalKey } from '../values/canonical-key.ts';
import { formatModelValue } from '../values/format.ts';
import type { Rising } from '../values/rising.ts';
import { because, type Verdict } from './because.ts';

/**
 * Whether no two different items (facts) have the same key, such as two leaders of one term. A key may have several parts: `[term, index]`.
 * `invariant('at most one leader is elected in a term', (_, { history }) => onePer(history.elected, ({ term }) => term))`.
 * @param explain says in the counterexample what is wrong with two such facts. Default: both are printed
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
 * Whether a predicate holds for each fact of one kind with each of another:
 * `everyPair(history.committed, history.elected, (entry, leader) => …)`.
 */
export function everyPair<First, Second>(
  firstItems: Iterable<First>,
  secondItems: Iterable<Second>,
  holds: (first: First, second: Second) => Verdict,
): Verdict {
  for (const first of firstItems)
    for (const second of secondItems) {
      const verdict = holds(first, second);
      if (verdict === false)
        return because(`the condition is false for ${formatPair(first, second)}`);
      if (verdict !== true) return verdict;
    }
  return true;
}

/**
 * Whether a condition is true of at most one process, or of one element of any Map, List or array:
 * `invariant("one client is inside", ({ client }) => noTwo(client, (phase) => phase === "inside"))`.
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

/** Whether a number or a rising number is as high after a step as before. */
export const neverFalls = <Value extends number | Rising>(before: Value, after: Value): Verdict =>
  after >= before || because(`it went from ${before} back to ${after}`);
