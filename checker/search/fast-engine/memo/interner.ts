/**
 * Interns a model's values: each distinct value gets a small integer id, so that the search can store and compare states as arrays of
 * integers. Values are compared by their canonical key, a string that is equal exactly for equal values.
 */

import { isOrdered, Set } from 'immutable';
import {
  canonicalJson,
  isComparedByIdentity,
  type Json,
} from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { collectionProblem } from '../../../language/values/malformed-values.ts';
import { toStateValue } from '../../../language/values/state-value.ts';
import { activeCloner } from './call-context.ts';
import { recordInterned } from './intern-counter.ts';

const isUnorderedSet = (value: unknown): value is Set<unknown> =>
  Set.isSet(value) && !isOrdered(value);

/** The highest member id that fits into the bitmap key of a set. */
const MAX_BITMAP_ID = 1023;

/** A key that is independent of member order and never collides with a canonical key. A bitmap avoids sorting. */
function keyOfMembers(ids: number[]): string {
  const words: number[] = [];
  for (const id of ids) {
    if (id > MAX_BITMAP_ID) return `#set ${ids.sort((a, b) => a - b).join()}`;
    while (words.length <= id >> 4) words.push(0);
    words[id >> 4]! |= 1 << (id & 15);
  }
  return `%${String.fromCharCode(...words)}`;
}

/** Assigns consecutive ids to values. Structurally equal values share an id. */
export class Interner {
  readonly #values: unknown[] = [];
  readonly #ids = new Map<string, number>();
  /** A cache by identity, so that a value that a step leaves unchanged needs no canonical key. */
  readonly #idsByIdentity = new WeakMap<object, number>();
  /** Primitives need no canonical key either. */
  readonly #idsOfPrimitives = new Map<unknown, number>();
  /** Interns the members of the interned sets. */
  #members: Interner | undefined;

  get size(): number {
    return this.#values.length;
  }

  /**
   * Returns the id of a value. The first of several equal values is kept, frozen as in a state.
   * @throws ModelError if the value is not plain data
   */
  idOf(value: unknown): number {
    if (typeof value !== 'object' || value === null)
      return this.#idsOfPrimitives.get(value) ?? this.#addPrimitive(value);
    return this.#idsByIdentity.get(value) ?? this.#idOfKey(value);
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

  #addPrimitive(value: unknown): number {
    // `canonicalKey` throws for functions and symbols.
    if (typeof value !== 'string') canonicalKey(value);
    const id = this.#values.push(toStateValue(value)) - 1;
    this.#idsOfPrimitives.set(value, id);
    recordInterned(`${typeof value} ${String(value)}`);
    return id;
  }

  #idOfKey(value: object): number {
    const key = this.#keyOf(value);
    const existingId = this.#ids.get(key);
    if (existingId !== undefined) return existingId;
    const frozen = toStateValue(value);
    const id = this.#values.push(frozen) - 1;
    this.#ids.set(key, id);
    recordInterned(key);
    // Only the stored value is frozen, so only its identity can be trusted.
    this.#idsByIdentity.set(frozen, id);
    return id;
  }

  /** Successive states share most members of a set, so a set gets a short key that is built from the ids of its members. */
  #keyOf(value: unknown): string {
    if (!isUnorderedSet(value) || collectionProblem(value)) return canonicalKey(value);
    this.#members ??= new Interner();
    const ids: number[] = [];
    for (const member of value) {
      const previousSize = this.#members.size;
      ids.push(this.#members.idOf(member));
      // `canonicalKey` throws the appropriate error for this set.
      if (this.#members.size > previousSize && isComparedByIdentity(member))
        return canonicalKey(value);
    }
    return keyOfMembers(ids);
  }
}
