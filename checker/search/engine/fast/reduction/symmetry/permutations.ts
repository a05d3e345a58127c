/**
 * The permutations of interchangeable process ids (members) that symmetry reduction applies. Each gets an integer id, so that its effect on
 * a value can be cached. A class is a set of mutually interchangeable members.
 */

import { range } from '../../../../../language/collections.ts';
import { combinationsOf, permutationsOf } from '../../../../../language/values/combinations.ts';
import type { ProcessId } from '../../../../../language/values/process-id.ts';
import { enlarged } from '../../memo/growing-ints.ts';
import type { SymmetricMembers } from './symmetric-members.ts';

/** In a larger group, only a sample of the permutations is tested. */
const MAX_TESTED_GROUP = 120;

/**
 * Interns permutations of symmetric ids, with 0 as the identity. A permutation is given as an order: the members that map to member 0, to
 * member 1, and so on. `numberOf` is hot, so it uses a trie in a single typed array.
 */
export class Permutations {
  readonly members: SymmetricMembers;
  size = 0;
  readonly #count: number;
  /** For each node and member, the next node or 0. At the last level, it holds the permutation's id plus 1. */
  #tree: Int32Array = new Int32Array(1 << 10);
  #nodes = 1;

  /** The image of each member, indexed by permutation and member. */
  #to: Int32Array = new Int32Array(1 << 8);
  /** For each pair of members, the id of their transposition, or 0 if it has not been interned yet. */
  readonly #exchanges: Int32Array;
  readonly #inverses: number[] = [];

  constructor(members: SymmetricMembers) {
    this.members = members;
    this.#count = members.count;
    this.#exchanges = new Int32Array(members.count ** 2);
    this.numberOf(Int32Array.from(members.ids.keys()));
  }

  /** Interns the permutation that maps member `order[position]` to member `position`. */
  numberOf(order: Int32Array): number {
    const count = this.#count;
    let node = 0;
    for (let position = 0; position < count; position++) {
      const next = this.#tree[node * count + order[position]!]!;
      if (next === 0) return this.#add(order);
      node = next;
    }
    return node - 1;
  }

  /** The image of a member. */
  to(permutation: number, member: number): number {
    return this.#to[permutation * this.#count + member]!;
  }

  /** The image of a process id. Ids outside the symmetry classes are fixed. */
  newName(permutation: number, id: ProcessId): ProcessId {
    const member = this.members.numberOf(String(id));
    return member === undefined ? id : this.members.idOf(this.to(permutation, member));
  }

  /** The transposition of two members. */
  exchange(a: number, b: number): number {
    const cached = this.#exchanges[a * this.#count + b]!;
    if (cached > 0) return cached;
    const order = Int32Array.from(this.members.ids.keys());
    order[a] = b;
    order[b] = a;
    const exchange = this.numberOf(order);
    this.#exchanges[a * this.#count + b] = exchange;
    return exchange;
  }

  inverseOf(permutation: number): number {
    const start = permutation * this.#count;
    this.#inverses[permutation] ??= this.numberOf(this.#to.slice(start, start + this.#count));
    return this.#inverses[permutation];
  }

  /** The adjacent transpositions within each class, which generate the group. */
  get #generators(): readonly number[] {
    return this.members.ranges.flatMap(({ start, end }) =>
      range(start + 1, end).map((member) => this.exchange(member - 1, member)),
    );
  }

  /** The permutations to test: all but the identity in a small group, and otherwise the generators and one rotation. */
  get samples(): readonly number[] {
    if (this.members.permutations <= MAX_TESTED_GROUP) return this.internAll().slice(1);
    const rotation = Int32Array.from(this.members.ids.keys());
    for (const { start, end } of this.members.ranges)
      for (let position = start; position < end; position++)
        rotation[position] = start + ((position - start + 2) % (end - start));
    return [...new Set([...this.#generators, this.numberOf(rotation)])].filter((id) => id > 0);
  }

  /** Interns all permutations in an order that depends only on the classes, so all threads that call this first agree on the ids. */
  internAll(): readonly number[] {
    const orders = this.members.ranges.map(({ start, end }) => permutationsOf(range(start, end)));
    return combinationsOf(orders).map((order) => this.numberOf(Int32Array.from(order.flat())));
  }

  #add(order: Int32Array): number {
    const count = this.#count;
    const number = this.size++;
    let node = 0;
    for (let position = 0; position < count; position++) {
      const index = node * count + order[position]!;
      const isLast = position === count - 1;
      let next = isLast ? number + 1 : this.#tree[index]!;
      if (next === 0) {
        next = this.#nodes++;
        while (this.#nodes * count > this.#tree.length) this.#tree = enlarged(this.#tree);
      }
      this.#tree[index] = next;
      node = next;
    }
    while (this.size * count > this.#to.length) this.#to = enlarged(this.#to);
    for (let position = 0; position < count; position++)
      this.#to[number * count + order[position]!] = position;
    return number;
  }
}
