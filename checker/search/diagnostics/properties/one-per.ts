/** Detects a vacuous use of `onePer`, the operator that asserts that no two facts (events in the history variable) have the same key. */

import { Set as ImmutableSet } from 'immutable';
import { getOrCreate } from '../../../language/collections.ts';
import type { OnePerListener } from '../../../language/property/predicates.ts';
import { isObject } from '../../../language/validators.ts';
import { FactsByKey } from './facts-by-key.ts';
import { isInjectiveKey } from './whole-key.ts';

/** The maximum number of calls in which the key of a `onePer` is tested. */
const MAX_TESTS = 32;

/** One `onePer` in a property. */
interface Use {
  /** The number of calls in which no two facts could have had the same key, or -1 after a call in which they could. */
  injectiveCalls: number;
  readonly facts: FactsByKey;
}

/**
 * Finds a `onePer` that cannot fail. `remember` stores facts in a set, so an event that happens twice is recorded once, and a key that
 * determines the whole fact never repeats.
 */
export class OnePerMonitor {
  /** By the source of the key function, which is a new closure in each call. */
  readonly #uses = new Map<string, Use>();

  /** @param context the world, or an object that contains it */
  record(context: unknown, ...[facts, factList, keyOf]: Parameters<OnePerListener>): void {
    const source = String(keyOf);
    const use = getOrCreate(this.#uses, source, () => ({
      injectiveCalls: 0,
      facts: new FactsByKey(),
    }));
    const isSet = () => ImmutableSet.isSet(facts) || areInSets(factList, context);
    if (use.facts.isCollecting && isSet()) use.facts.add(factList, keyOf);
    else use.facts.giveUp();
    if (factList.length === 0 || use.injectiveCalls < 0 || use.injectiveCalls === MAX_TESTS) return;
    const isInjective = isSet() && factList.every((fact) => isInjectiveKey(fact, keyOf));
    use.injectiveCalls = isInjective ? use.injectiveCalls + 1 : -1;
  }

  /** Whether any `onePer` has received a fact. */
  get hasFacts(): boolean {
    return [...this.#uses.values()].some(({ injectiveCalls }) => injectiveCalls !== 0);
  }

  /** @param hasSymmetricValues whether the search may have seen only one of several interchangeable values in a fact */
  cannotFail(hasSymmetricValues: boolean): boolean {
    return [...this.#uses.values()].some(
      ({ injectiveCalls, facts }) =>
        injectiveCalls > 0 || (!hasSymmetricValues && facts.keyDeterminesFact),
    );
  }
}

/** Whether the history consists of sets, and these contain all the facts. */
function areInSets(facts: readonly unknown[], context: unknown): boolean {
  const world = isObject(context) && isObject(context['world']) ? context['world'] : context;
  const history = isObject(world) ? world['history'] : undefined;
  const sets: readonly unknown[] = isObject(history) ? Object.values(history) : [];
  return (
    sets.every(ImmutableSet.isSet) &&
    facts.every((fact) => sets.some((set) => ImmutableSet.isSet(set) && set.has(fact)))
  );
}
