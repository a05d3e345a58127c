import type { ProcessId } from '../../../../../language/values/process-id.ts';
import { enlarged } from '../../memo/growing-ints.ts';
import type { Members } from './symmetric-members.ts';

/** If there are more permutations, only some are tested. */
const MOST_TESTED = 120;

/**
 * The interned permutations of symmetric ids. Permutation 0 is the identity. A permutation is given by its order: the members
 * that take the names of member 0, of member 1, and so on.
 *
 * Hot: `numberOf` walks a tree in one typed array, with one step for each member.
 */
export class Permutations {
  readonly members: Members;
  size = 0;
  readonly #count: number;
  /** For each node and member the next node, or 0; after the last member, the permutation plus 1. */
  #tree: Int32Array = new Int32Array(1 << 10);
  #nodes = 1;
  /** By permutation and place: the member at that place of the order. */
  #from: Int32Array = new Int32Array(1 << 8);
  /** By permutation and member: its place in the order. */
  #to: Int32Array = new Int32Array(1 << 8);
  /** By two members: the permutation that exchanges them, or 0 if it is not interned yet. */
  readonly #exchanges: Int32Array;

  constructor(members: Members) {
    this.members = members;
    this.#count = members.count;
    this.#exchanges = new Int32Array(members.count ** 2);
    this.numberOf(Int32Array.from(members.ids.keys()));
  }

  /** Interns the permutation that gives the member `order[place]` the name of the member `place`. */
  numberOf(order: Int32Array): number {
    const count = this.#count;
    let node = 0;
    for (let place = 0; place < count; place++) {
      const next = this.#tree[node * count + order[place]!]!;
      if (next === 0) return this.#add(order);
      node = next;
    }
    return node - 1;
  }

  /** The member whose name a member takes. */
  to(permutation: number, member: number): number {
    return this.#to[permutation * this.#count + member]!;
  }

  /** The member that takes the name of another. */
  from(permutation: number, member: number): number {
    return this.#from[permutation * this.#count + member]!;
  }

  /** The id that replaces another. Ids of no class stay. */
  newName(permutation: number, id: ProcessId): ProcessId {
    const member = this.members.numberOf(String(id));
    return member === undefined ? id : this.members.idOf(this.to(permutation, member));
  }

  /** The permutation that exchanges two members. */
  exchange(one: number, other: number): number {
    const known = this.#exchanges[one * this.#count + other]!;
    if (known > 0) return known;
    const order = Int32Array.from(this.members.ids.keys());
    order[one] = other;
    order[other] = one;
    const exchange = this.numberOf(order);
    this.#exchanges[one * this.#count + other] = exchange;
    return exchange;
  }

  inverseOf(permutation: number): number {
    const start = permutation * this.#count;
    return this.numberOf(this.#to.slice(start, start + this.#count));
  }

  /** The exchanges of neighbours in a class, which generate all permutations. */
  get #neighbours(): readonly number[] {
    return this.members.ranges.flatMap(({ start, end }) =>
      Array.from({ length: end - start - 1 }, (_, at) => this.exchange(start + at, start + at + 1)),
    );
  }

  /**
   * The permutations that symmetry is tested with: all but the identity if they are few, else a set that generates all
   * and one that moves every member.
   */
  get samples(): readonly number[] {
    if (this.members.permutations <= MOST_TESTED) return this.numberAll().slice(1);
    const shifted = Int32Array.from(this.members.ids.keys());
    for (const { start, end } of this.members.ranges)
      for (let place = start; place < end; place++)
        shifted[place] = start + ((place - start + 2) % (end - start));
    return [...new Set([...this.#neighbours, this.numberOf(shifted)])].filter((one) => one > 0);
  }

  /**
   * Interns all permutations in an order that follows from the classes alone. So every thread that calls this first has the
   * same numbers.
   */
  numberAll(): readonly number[] {
    const orders = this.members.ranges.reduce<readonly (readonly number[])[]>(
      (done, { start, end }) => {
        const range = Array.from({ length: end - start }, (_, at) => start + at);
        return done.flatMap((order) => ordersOf(range).map((more) => [...order, ...more]));
      },
      [[]],
    );
    return orders.map((order) => this.numberOf(Int32Array.from(order)));
  }

  #add(order: Int32Array): number {
    const count = this.#count;
    const number = this.size++;
    let node = 0;
    for (let place = 0; place < count; place++) {
      const at = node * count + order[place]!;
      const isLast = place === count - 1;
      let next = isLast ? number + 1 : this.#tree[at]!;
      if (next === 0) {
        next = this.#nodes++;
        while (this.#nodes * count > this.#tree.length) this.#tree = enlarged(this.#tree);
      }
      this.#tree[at] = next;
      node = next;
    }
    while (this.size * count > this.#to.length) {
      this.#to = enlarged(this.#to);
      this.#from = enlarged(this.#from);
    }
    for (let place = 0; place < count; place++) {
      this.#from[number * count + place] = order[place]!;
      this.#to[number * count + order[place]!] = place;
    }
    return number;
  }
}

/** All orders of some items, the given one first. */
const ordersOf = (items: readonly number[]): readonly (readonly number[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first, at) =>
        ordersOf(items.toSpliced(at, 1)).map((rest) => [first, ...rest]),
      );
