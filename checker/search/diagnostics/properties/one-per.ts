/** Detects a vacuous use of `onePer`, the operator that asserts that no two events in the history variable have the same key. */

import { Set as ImmutableSet } from 'immutable';
import { getOrCreate } from '../../../language/collections.ts';
import { noteFirstSighting } from '../../../language/first-sightings.ts';
import type { OnePerListener } from '../../../language/property/predicates.ts';
import { onePerListener } from '../../../language/property/predicates.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isObject } from '../../../language/validators.ts';
import { mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import type { SearchObserver } from '../detector.ts';
import { EventsByKey } from './events-by-key.ts';
import { isInjectiveKey } from './injective-key.ts';
import { onePerCannotFail } from './vacuity.ts';
import { wrapCallsOfProperties } from './wrap-calls.ts';

/** The maximum number of calls in which the key of a `onePer` is tested. */
const MAX_TESTS = 32;

/** One `onePer` in a property. */
interface Use {
  /** The number of calls in which no two events could have had the same key, or -1 after a call in which they could. */
  injectiveCalls: number;
  readonly events: EventsByKey;
}

export function watchOnePer({ model, properties }: Configuration): SearchObserver | undefined {
  if (model.history === undefined) return undefined;
  const monitors = new Map(properties.map(({ name }) => [name, new OnePerMonitor()]));
  const isSymmetric = model.symmetricValues.some(({ length }) => length > 1);
  const evidenceOf = ([name, monitor]: [string, OnePerMonitor]) =>
    monitor.hasEvents ? reportUnless(!monitor.cannotFail(isSymmetric), onePerCannotFail(name)) : {};
  return {
    instrument: wrapCallsOfProperties((property, fn, args) =>
      onePerListener.with(
        (...call) => monitors.get(property)?.record(args.at(-1), ...call),
        () => fn(...args),
      ),
    ),
    conclude: () => mergeEvidence(Array.from(monitors, evidenceOf)),
  };
}

/**
 * Finds a `onePer` that cannot fail. `remember` stores events in a set, so an event that happens twice is recorded once, and a key that
 * determines the whole event never repeats.
 */
class OnePerMonitor {
  /** By the source of the key function, which is a new closure in each call. */
  readonly #uses = new Map<string, Use>();

  /** @param context the world, or an object that contains it */
  record(context: unknown, ...[events, eventList, keyOf]: Parameters<OnePerListener>): void {
    const source = String(keyOf);
    const use = getOrCreate(this.#uses, source, () => ({
      injectiveCalls: 0,
      events: new EventsByKey(),
    }));
    const isSet = () => ImmutableSet.isSet(events) || areInSets(eventList, context);
    if (use.events.isCollecting && isSet()) use.events.add(eventList, keyOf);
    else use.events.giveUp();
    if (eventList.length === 0 || use.injectiveCalls < 0 || use.injectiveCalls === MAX_TESTS)
      return;
    const isInjective = isSet() && eventList.every((event) => isInjectiveKey(event, keyOf));
    if (use.injectiveCalls === 0 || !isInjective) noteFirstSighting();
    use.injectiveCalls = isInjective ? use.injectiveCalls + 1 : -1;
  }

  /** Whether any `onePer` has received an event. */
  get hasEvents(): boolean {
    return [...this.#uses.values()].some(({ injectiveCalls }) => injectiveCalls !== 0);
  }

  /** @param hasSymmetricValues whether the search may have seen only one of several interchangeable values in an event */
  cannotFail(hasSymmetricValues: boolean): boolean {
    return [...this.#uses.values()].some(
      ({ injectiveCalls, events }) =>
        injectiveCalls > 0 || (!hasSymmetricValues && events.keyDeterminesEvent),
    );
  }
}

/** Whether the history consists of sets, and these contain all the events. */
function areInSets(events: readonly unknown[], context: unknown): boolean {
  const world = isObject(context) && isObject(context['world']) ? context['world'] : context;
  const history = isObject(world) ? world['history'] : undefined;
  const sets: readonly unknown[] = isObject(history) ? Object.values(history) : [];
  return (
    sets.every(ImmutableSet.isSet) &&
    events.every((event) => sets.some((set) => ImmutableSet.isSet(set) && set.has(event)))
  );
}
