import { Map as ImmutableMap, Set as ImmutableSet, Record } from 'immutable';
import type { Impurity } from '../errors.ts';
import { canonicalKey, isMarkedFrozen, isPlain, markFrozenAs } from './canonical-key.ts';
import { withLookupCheck } from './forbidden-calls.ts';
import { mapParts, type Reorder } from './map-parts.ts';
import { ProcessId } from './process-id.ts';
import { isRising } from './rising.ts';
import { ownFieldCount } from './value.ts';

const asGiven: Reorder = (items) => items;

/** Immutable.js orders more members by their hashes. */
const MOST_MEMBERS = 8;

/** Objects that a model keeps outside of its functions, by their keys. */
export type ModelConstants = ReadonlyMap<string, readonly object[]>;

/** Makes deeply frozen equal copies of values, in which no two parts are the same object. */
export class Cloner {
  readonly order: Reorder;
  /** The most members of a copied set or map whose order depends on that of adding them. */
  members = 0;
  /** The greatest number of constants that equal a copied part. */
  constants = 0;
  protected readonly allConstants: ModelConstants | undefined;

  /** @param order the order of items whose order has no meaning */
  constructor(order = asGiven, constants?: ModelConstants) {
    this.order = order;
    this.allConstants = constants;
  }

  /** Items whose order has no meaning, as copies have them. */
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

  /** The copy of an object. @param copied makes a new one */
  oneOf<Value extends object>(value: Value, copied: () => object): Value {
    if (this.allConstants?.size) {
      const equal = this.allConstants.get(canonicalKey(value)) ?? [];
      this.constants = Math.max(this.constants, equal.length);
    }
    // Equal objects have the same type.
    return copied() as Value;
  }

  #copied(value: object): object {
    // `mapParts` returns a record itself if none of its fields change. The new one lacks private fields of its class, which no key
    // shows: a function that reads them fails.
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

/** Copies in which no two parts are the same object. That of a value is kept for later calls. */
class KeptCopies extends Cloner {
  readonly #kept = new WeakMap<object, readonly [copy: unknown, by: Cloner]>();

  override readonly copyOf = <Value>(value: Value): Value => {
    if (typeof value !== 'object' || value === null) return value;
    const [copy, { members, constants }] = this.#kept.get(value) ?? this.#copied(value);
    this.members = Math.max(this.members, members);
    this.constants = Math.max(this.constants, constants);
    // It was made of this value.
    return copy as Value;
  };

  #copied(value: object): readonly [copy: unknown, by: Cloner] {
    const by = new Cloner(this.order, this.allConstants);
    const copied = [by.copyOf(value), by] as const;
    // Others may still change.
    if (isMarkedFrozen(value)) this.#kept.set(value, copied);
    return copied;
  }
}

/** The twin of each value: an equal copy, made once, in which all equal parts are one object. A pure function cannot tell it from the value. */
export class CloneCache extends Cloner {
  readonly #choice: number | undefined;
  readonly #byKey = new Map<string, object>();
  readonly #known = new WeakMap<object, object>();
  readonly #withConstants: CloneCache[] = [];
  readonly #rotated: CloneCache[] = [];
  readonly #apart: KeptCopies;

  /** @param choice if it is given, this one of several constants takes the place of an equal part */
  constructor(constants?: ModelConstants, order = reversed, choice?: number) {
    super(order, constants);
    this.#choice = choice;
    this.#apart = new KeptCopies(reversed, constants);
  }

  override oneOf<Value extends object>(value: Value, copied: () => object): Value {
    // Objects with the same key have the same type.
    return (this.#known.get(value) ?? this.#twinOf(value, copied)) as Value;
  }

  /** Copies in the reverse order, in which all parts are different objects. */
  get apart(): Cloner {
    this.#apart.members = 0;
    this.#apart.constants = 0;
    return this.#apart;
  }

  /** Twins with constants in place of equal parts. */
  withConstants(choice: number): CloneCache {
    this.#withConstants[choice] ??= new CloneCache(this.allConstants, asGiven, choice);
    return this.#withConstants[choice];
  }

  /** Twins in which other members come first. */
  rotated(by: number): CloneCache {
    this.#rotated[by] ??= new CloneCache(undefined, (items) => rotated(items, by));
    return this.#rotated[by];
  }

  #twinOf(value: object, copied: () => object): object {
    const key = canonicalKey(value);
    const ordered = key + orderIn(value);
    const twin = this.#byKey.get(ordered) ?? this.#constantLike(key) ?? copied();
    this.#byKey.set(ordered, twin);
    // Others may still change.
    if (isMarkedFrozen(value)) this.#known.set(value, twin);
    return twin;
  }

  #constantLike(key: string): object | undefined {
    const equal = this.#choice === undefined ? undefined : this.allConstants?.get(key);
    return equal?.[this.#choice! % equal.length];
  }
}

/** The order of a set or map: the twin of an equal one in another order could have that of this one. */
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

/** The reverse. The middle one of an odd number of fields comes last, since there are no rotations of these. */
const reversed: Reorder = (items, areFields) => {
  const others = items.toReversed();
  return areFields && items.length % 2 === 1
    ? others.concat(others.splice(items.length >> 1, 1))
    : others;
};

/**
 * The items in their order number `order`, of as many as there are; the last one is the reverse.
 * Among the first n orders of n items, each item is once in each place.
 */
function inOrder<Item>(items: readonly Item[], order: number): readonly Item[] {
  const { length } = items;
  if (length < 2) return items;
  const at = order % length;
  const [first, ...others] = rotated(items, at);
  return [first!, ...inOrder(others, Math.floor(order / length))];
}

/** In so many first calls other orders are tried, too, and copies in which equal parts are one object. */
const FEW_CALLS = 64;
/** All orders of four items. */
const ORDERS = 24;
/** The most equal constants that are tried, one after the other. */
const MOST_CONSTANTS = 8;

/**
 * Runs a function again on the twin of its input, and on copies with constants if the input has parts that equal any.
 * @param answer its answer for the input itself
 * @param call how often the function was called before, or only how often it gave such an answer
 * @param run runs the function on copies, or without a copier on the input itself
 * @returns the first answer that differs, and why; undefined if all are equal
 * @throws ModelError as of `withLookupCheck`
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
