/**
 * Interns a model's values: each distinct value gets a small integer id, so that the search can store and compare states as arrays of
 * integers.
 */

import { canonicalJson, type Json } from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { toStateValue } from '../../../language/values/state-value.ts';
import { activeCloner } from './call-context.ts';
import { ensureLength, growingInts } from './growing-ints.ts';
import { recordInternedHash } from './intern-counter.ts';
import { Structures } from './structures.ts';

/** Assigns consecutive ids to values. Structurally equal values share an id. */
export class Interner {
  readonly #values: unknown[] = [];
  readonly structures: Structures;
  /** One more than the id of a value, by the number of its structure; 0 for a structure that is only a part of values. */
  readonly #ids = growingInts(1 << 4);

  constructor(structures = new Structures()) {
    this.structures = structures;
  }

  get size(): number {
    return this.#values.length;
  }

  /**
   * Returns the id of a value. The first of several equal values is kept, frozen as in a state.
   * @throws ModelError if the value is not plain data
   */
  idOf(value: unknown): number {
    const number = this.structures.numberOf(value);
    ensureLength(this.#ids, number + 1);
    if (this.#ids.data[number] === 0) {
      this.#ids.data[number] = this.#values.push(toStateValue(value));
      recordInternedHash(number);
    }
    return this.#ids.data[number]! - 1;
  }

  /** Reserves the next id, so that `idOf` never returns it. */
  reserve(): void {
    this.#values.push(undefined);
  }

  get all(): readonly unknown[] {
    return this.#values;
  }

  valueOf(id: number): unknown {
    return this.#values[id];
  }

  /** The value to pass to a model function, which is a clone during a purity test. */
  inputOf(id: number): unknown {
    const value = this.#values[id];
    return activeCloner.value?.copyOf(value) ?? value;
  }

  /** Whether the canonical key of any value contains all these substrings. */
  hasKeyContaining(parts: readonly string[]): boolean {
    return this.#values.some((value) => parts.every((part) => canonicalKey(value).includes(part)));
  }

  jsonOf(id: number): Json {
    return canonicalJson(this.#values[id]);
  }
}
