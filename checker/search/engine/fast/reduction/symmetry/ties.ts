import { ModelError } from '../../../../../language/errors.ts';
import type { Permutations } from './permutations.ts';
import type { RenamedSlots } from './renamed-values.ts';
import { factorial } from './symmetric-members.ts';

/** The most orders that are tried for one state. */
const MOST_ORDERS = 50_000;

/** The part of the canonicalizer that `Ties` uses. */
interface TiedStates {
  readonly layout: RenamedSlots;
  readonly permutations: Permutations;
  /** The number of permutations that fix the state that was settled last. */
  stabilizer: number;
  /** Is 0 for members with equal signatures. */
  compare(state: Int32Array, one: number, other: number): number;
  fixes(state: Int32Array, permutation: number): boolean;
  imageOf(state: Int32Array, permutation: number, image: Int32Array): void;
}

/** Members with equal signatures, at places from `start` on. Exchanging members of one group leaves the state as it is. */
interface Tie {
  readonly start: number;
  readonly groups: readonly (readonly number[])[];
}

/**
 * Orders members with equal signatures. Members whose exchange leaves the state as it is need no order. All orders that remain are
 * tried: the lexicographically least renamed state is the representative. So the reduction is exact, whatever the signatures distinguish.
 */
export class Ties {
  readonly #states: TiedStates;
  readonly #best: Int32Array;
  readonly #image: Int32Array;
  /** The number of tried orders that give the least state. */
  #attained = 0;

  constructor(states: TiedStates) {
    this.#states = states;
    this.#best = new Int32Array(states.layout.width);
    this.#image = new Int32Array(states.layout.width);
  }

  /**
   * Replaces a state by its representative.
   * @param order the members, sorted by signatures
   */
  settle(state: Int32Array, order: Int32Array): void {
    const ties = this.#tiesOf(state, order);
    const tried = ties.reduce((product, { groups }) => product * ordersOf(groups), 1);
    if (tried > MOST_ORDERS) throw tooMany(tried);
    this.#attained = 0;
    this.#try(state, order, ties, 0);
    state.set(this.#best);
    this.#states.stabilizer =
      this.#attained *
      ties
        .flatMap(({ groups }) => groups)
        .reduce((product, { length }) => product * factorial(length), 1);
  }

  #tiesOf(state: Int32Array, order: Int32Array): readonly Tie[] {
    const ties: Tie[] = [];
    for (const { start, end } of this.#states.permutations.members.ranges) {
      for (let from = start, to = start + 1; from < end; from = to++) {
        while (to < end && this.#states.compare(state, order[from]!, order[to]!) === 0) to++;
        if (to > from + 1)
          ties.push({ start: from, groups: this.#exchangeable(state, order.slice(from, to)) });
      }
    }
    return ties;
  }

  /** Tied members in groups, within which an exchange leaves the state as it is. */
  #exchangeable(state: Int32Array, members: Int32Array): readonly (readonly number[])[] {
    const groups: number[][] = [];
    const { permutations } = this.#states;
    for (const member of members) {
      // Such exchanges compose, so one member of a group is enough to compare with.
      const home = groups.find((group) =>
        this.#states.fixes(state, permutations.exchange(group[0]!, member)),
      );
      if (home === undefined) groups.push([member]);
      else home.push(member);
    }
    return groups;
  }

  /** Tries all orders of the ties from `at` on, with the earlier ties in their current order. */
  #try(state: Int32Array, order: Int32Array, ties: readonly Tie[], at: number): void {
    const tie = ties[at];
    if (tie === undefined) this.#compare(state, this.#states.permutations.numberOf(order));
    else this.#arrange(tie.groups, order, tie.start, () => this.#try(state, order, ties, at + 1));
  }

  /** Calls `then` with each order of the members from `place` on, keeping the order within groups. */
  #arrange(
    groups: readonly (readonly number[])[],
    order: Int32Array,
    place: number,
    then: () => void,
  ): void {
    if (groups.length === 0) {
      then();
      return;
    }
    for (const [index, [first, ...rest]] of groups.entries()) {
      if (first === undefined) continue;
      order[place] = first;
      const left = rest.length > 0 ? groups.with(index, rest) : groups.toSpliced(index, 1);
      this.#arrange(left, order, place + 1, then);
    }
  }

  #compare(state: Int32Array, permutation: number): void {
    const image = this.#image;
    this.#states.imageOf(state, permutation, image);
    const best = this.#best;
    let difference = this.#attained === 0 ? -1 : 0;
    for (let slot = 0; slot < image.length && difference === 0; slot++)
      difference = image[slot]! - best[slot]!;
    if (difference > 0) return;
    if (difference < 0) {
      best.set(image);
      this.#attained = 0;
    }
    this.#attained++;
  }
}

/** The number of orders of the members of all groups, with the order within groups fixed. */
const ordersOf = (groups: readonly (readonly number[])[]): number =>
  groups.reduce(
    (orders, { length }) => orders / factorial(length),
    factorial(groups.reduce((sum, { length }) => sum + length, 0)),
  );

const tooMany = (orders: number): ModelError =>
  new ModelError(
    `symmetry: in one state ${orders} orders of indistinguishable processes would have to be tried. Use fewer symmetric processes, or --symmetry off.`,
  );
