/**
 * The purity check. A model function is called again on clones of its input, which are equal but consist of other objects and iterate in
 * other orders. A different result shows that it depends on identity, on iteration order or on hidden state.
 */

import { Map as ImmutableMap, Set as ImmutableSet, Record } from 'immutable';
import type { Impurity } from '../errors.ts';
import { canonicalKey, isMarkedFrozen, isPlain, markFrozenAs } from './canonical-key.ts';
import { withLookupCheck } from './forbidden-calls.ts';
import { mapParts, type Reorder } from './map-parts.ts';
import { ProcessId } from './process-id.ts';
import { isRising } from './rising.ts';
import { ownFieldCount } from './value.ts';

const asGiven: Reorder = (items) => items;

/** Immutable.js orders larger collections by hash, not by insertion. */
const MOST_MEMBERS = 8;

/** The objects that a model holds outside its functions, by their canonical keys. */
export type ModelConstants = ReadonlyMap<string, readonly object[]>;

/** Creates deeply frozen clones of values, in which no two parts are the same object. */
export class Cloner {
  readonly order: Reorder;
  /** The size of the largest cloned set or map that iterates in insertion order. */
  members = 0;
  /** The maximum number of constants that equal one cloned part. */
  constants = 0;
  protected readonly allConstants: ModelConstants | undefined;

  /** @param order reorders items whose order has no meaning */
  constructor(order = asGiven, constants?: ModelConstants) {
    this.order = order;
    this.allConstants = constants;
  }

  /** Applies `order`, and updates `members`. */
  readonly reordered: Reorder = (items, areFields) => {
    if (!areFields && items.length <= MOST_MEMBERS)
      this.members = Math.max(this.members, items.length);
    return this.order(items, areFields);
  };

  readonly copyOf = <Value>(value: Value): Value => {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof ProcessId || isRising(value)) return value;
    return this.oneOf(value, () => this.#copied(value));
  };

  /** The clone of an object. @param create creates a new one */
  oneOf<Value extends object>(value: Value, copied: () => object): Value {
    if (this.allConstants?.size) {
      const equal = this.allConstants.get(canonicalKey(value)) ?? [];
      this.constants = Math.max(this.constants, equal.length);
    }
    // Equal objects have the same type.
    return create() as Value;
  }

  #copied(value: object): object {
    // `mapParts` returns the same record if none of its fields change. The new one lacks the private fields of its class, which are not in
    // its key, so a function that reads them fails.
    const own =
      Record.isRecord(value) && ownFieldCount(value) === 0
        ? value.asMutable().asImmutable()
        : value;
    const copy = mapParts(own, this.copyOf, this.reordered);
    if (Array.isArray(copy) || isPlain(copy)) Object.freeze(copy);
    // All parts are already frozen; `toStateValue` would visit them once more.
    if (copy !== value) markFrozenAs(copy, value);
    return copy;
  }
}

/** A `Cloner` that caches the clone of each frozen value for later calls. */
class KeptCopies extends Cloner {
  readonly #kept = new WeakMap<object, readonly [copy: unknown, by: Cloner]>();

  override readonly copyOf = <Value>(value: Value): Value => {
    if (typeof value !== 'object' || value === null) return value;
    const [copy, { members, constants }] = this.#kept.get(value) ?? this.#copied(value);
    this.members = Math.max(this.members, members);
    this.constants = Math.max(this.constants, constants);
    // It is a clone of this value.
    return copy as Value;
  };

  #copied(value: object): readonly [copy: unknown, by: Cloner] {
    const by = new Cloner(this.order, this.allConstants);
    const entry = [by.copyOf(value), by] as const;
    // An unfrozen value may still change.
    if (isMarkedFrozen(value)) this.#kept.set(value, entry);
    return entry;
  }
}

/** Creates one clone for each canonical key, so that all equal parts are the same object. It also owns the other cloners of a search. */
export class CloneCache extends Cloner {
  readonly #choice: number | undefined;
  readonly #byKey = new Map<string, object>();
  readonly #known = new WeakMap<object, object>();
  readonly #withConstants: CloneCache[] = [];
  readonly #rotated: CloneCache[] = [];
  readonly #apart: KeptCopies;

  /** @param choice if present, a part that equals some constants is replaced with the one at this index */
  constructor(constants?: ModelConstants, order = reversed, choice?: number) {
    super(order, constants);
    this.#choice = choice;
    this.#apart = new KeptCopies(reversed, constants);
  }

  override oneOf<Value extends object>(value: Value, create: () => object): Value {
    // Objects with the same key have the same type.
    return (this.#known.get(value) ?? this.#twinOf(value, create)) as Value;
  }

  /** A cloner that reverses the iteration order, and shares no parts. */
  get apart(): Cloner {
    this.#apart.members = 0;
    this.#apart.constants = 0;
    return this.#apart;
  }

  /** A cloner that substitutes constants for equal parts. */
  withConstants(choice: number): CloneCache {
    this.#withConstants[choice] ??= new CloneCache(this.allConstants, asGiven, choice);
    return this.#withConstants[choice];
  }

  /** A cloner that rotates the iteration order. */
  rotated(by: number): CloneCache {
    this.#rotated[by] ??= new CloneCache(undefined, (items) => rotated(items, by));
    return this.#rotated[by];
  }

  #twinOf(value: object, create: () => object): object {
    const key = canonicalKey(value);
    const ordered = key + orderIn(value);
    const twin = this.#byKey.get(ordered) ?? this.#constantLike(key) ?? create();
    this.#byKey.set(ordered, twin);
    // An unfrozen value may still change.
    if (isMarkedFrozen(value)) this.#known.set(value, twin);
    return twin;
  }

  #constantLike(key: string): object | undefined {
    const equal = this.#choice === undefined ? undefined : this.allConstants?.get(key);
    return equal?.[this.#choice! % equal.length];
  }
}

/**
 * The iteration order of a set or map. It is part of the cache key, because the clone of an equal collection in another order could iterate
 * just like this one.
 */
const orderIn = (value: object): string =>
  (ImmutableMap.isMap(value) || ImmutableSet.isSet(value)) &&
  value.size > 1 &&
  value.size <= MOST_MEMBERS
    ? value.keySeq().map(canonicalKey).join()
    : '';

const rotated = <Item>(items: readonly Item[], by: number): readonly Item[] => {
  const first = by % Math.max(1, items.length);
  return [...items.slice(first), ...items.slice(0, first)];
};

/** Reverses the items. The middle one of an odd number of fields moves to the end, because fields are never rotated. */
const reversed: Reorder = (items, areFields) => {
  const others = items.toReversed();
  return areFields && items.length % 2 === 1
    ? others.concat(others.splice(items.length >> 1, 1))
    : others;
};

/**
 * The permutation with this index; the last one is the reverse. In the first n permutations of n items, each item takes each position once.
 */
function inOrder<Item>(items: readonly Item[], index: number): readonly Item[] {
  const { length } = items;
  if (length < 2) return items;
  const [first, ...others] = rotated(items, index % length);
  return [first!, ...inOrder(others, Math.floor(index / length))];
}

/** The first calls of a function also try other permutations, and clones in which equal parts are one object. */
const FEW_CALLS = 64;
/** The number of permutations of four items. */
const ORDERS = 24;
/** The maximum number of equal constants that are tried in turn. */
const MOST_CONSTANTS = 8;

/**
 * Calls a function again on clones of its input, and on clones with constants if any equal a part of the input.
 * @param result its result for the original input
 * @param call the number of earlier calls, or only of those with such a result
 * @param run calls the function on clones, or without a cloner on the original input
 * @returns the first result that differs, and why; undefined if all are equal
 * @throws ModelError as `withLookupCheck` does
 */
export function findImpurity<Answer>(
  answer: Answer,
  call: number,
  keyOf: (answer: Answer) => string,
  run: (copier?: Cloner) => Answer,
  twins: CloneCache,
): { readonly another: Answer; readonly impurity: Impurity } | undefined {
  const key = keyOf(answer);
  const differs = (other: Answer) => keyOf(other) !== key;
  for (const copier of copiersFor(call, twins)) {
    const another = withLookupCheck(() => run(copier));
    if (!differs(another)) continue;
    if (differs(run()) || differs(run())) return { another, impurity: 'memory' };
    const isOfIdentity =
      copier.order === asGiven ||
      [new Cloner(), new CloneCache(undefined, asGiven)].map(run).some(differs);
    return { another, impurity: isOfIdentity ? 'identity' : 'order' };
  }
  return undefined;
}

function* copiersFor(call: number, twins: CloneCache): Generator<Cloner> {
  const { apart } = twins;
  yield apart;
  // The reverse and all rotations: any member may come first, and any two in either order.
  const { members, constants } = apart;
  if (members > 2) for (let by = 1; by < members; by++) yield twins.rotated(by);
  const choices = Math.min(constants, MOST_CONSTANTS);
  for (let choice = 0; choice < choices; choice++) yield twins.withConstants(choice);
  if (call >= FEW_CALLS) return;
  yield twins;
  const orders = members > 3 ? ORDERS : 1;
  for (let other = 0; other < orders; other++)
    yield new Cloner((items) => inOrder(items, (call + other) % ORDERS));
}
