/**
 * Supports the warning about a `onePer` (a uniqueness check on recorded facts) that cannot fail, by testing whether the key determines the
 * whole fact (an event in the history variable) across all states of a search.
 */

import { canonicalKey } from '../../../language/values/canonical-key.ts';

/** The maximum number of facts to compare. */
const MAX_FACTS = 4096;

/** The id of a process in the key of a value. */
const ID = /"#id":"([^"]+)"/g;

/** The facts that a `onePer` has received in all states of a search, by key. */
export class FactsByKey {
  readonly #facts = new Map<string, string>();
  #keyDeterminesFact = true;
  #compared = 0;

  /** Whether there were facts, and the key determined the whole fact in every execution. */
  get keyDeterminesFact(): boolean {
    return this.#keyDeterminesFact && this.#compared > 0;
  }

  get isCollecting(): boolean {
    return this.#keyDeterminesFact;
  }

  /** Gives up, because the facts were not in a set and so could repeat. */
  giveUp(): void {
    this.#keyDeterminesFact = false;
  }

  add(facts: readonly unknown[], keyOf: (fact: never) => unknown): void {
    for (const value of facts) {
      if (!this.#keyDeterminesFact) return;
      // `keyOf` has already been called with these facts, so they have its parameter type.
      const key = canonicalKey(keyOf(value as never));
      const fact = canonicalKey(value);
      // With symmetry reduction, a search may see only one of the process ids that a field can hold.
      const hasOtherIds = [...fact.matchAll(ID)].some(([, id = '']) => !key.includes(id));
      const known = this.#facts.get(key) ?? fact;
      this.#keyDeterminesFact = !hasOtherIds && known === fact && ++this.#compared < MAX_FACTS;
      this.#facts.set(key, fact);
    }
  }
}
