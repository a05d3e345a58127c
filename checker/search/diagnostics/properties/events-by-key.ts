/**
 * Supports the warning about a `onePer` (a uniqueness check on recorded events) that cannot fail, by testing whether the key determines the
 * whole event across all states of a search.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { noteFirstSighting } from '../../../language/first-sightings.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';

/** The maximum number of events to compare. */
const MAX_EVENTS = 4096;

/** The id of a process in the key of a value. */
const ID = /"#id":"([^"]+)"/g;

/** The events that a `onePer` has received in all states of a search, by key. */
export class EventsByKey {
  readonly #events = new Map<string, string>();
  #keyDeterminesEvent = true;
  #compared = 0;

  /** Whether there were events, and the key determined the whole event in every execution. */
  get keyDeterminesEvent(): boolean {
    return this.#keyDeterminesEvent && this.#compared > 0;
  }

  get isCollecting(): boolean {
    return this.#keyDeterminesEvent;
  }

  /** Gives up, because the events were not in a set and so could repeat. */
  giveUp(): void {
    if (this.#keyDeterminesEvent) noteFirstSighting();
    this.#keyDeterminesEvent = false;
  }

  add(events: readonly unknown[], keyOf: (event: never) => unknown): void {
    for (const value of events) {
      if (!this.#keyDeterminesEvent) return;
      // `keyOf` has already been called with these events, so they have its parameter type.
      const key = canonicalKey(keyOf(value as never));
      const event = canonicalKey(value);
      // With symmetry reduction, a search may see only one of the process ids that a field can hold.
      const hasOtherIds = [...event.matchAll(ID)].some(([, id = '']) => !key.includes(id));
      if (this.#events.get(key) !== event) noteFirstSighting();
      const known = getOrCreate(this.#events, key, () => event);
      this.#keyDeterminesEvent = !hasOtherIds && known === event && ++this.#compared < MAX_EVENTS;
    }
  }
}
