/** Counts the preemptions of an execution on the network. Each step declares its cost, and the rules here say what that comes to. */

import { sumOf } from '../../../language/collections.ts';

/**
 * - `deviation`: anything that `deviations.ts` lists.
 * - `draw`: an extreme random number.
 * - `variation`: another framing, or the request of another node first.
 * - `fault`: a step that spends the budget of a fault, or follows from one.
 * - `harsh`: the choice that a fault is silent, or ends inside a write.
 */
export type Cost = 'deviation' | 'draw' | 'variation' | 'fault' | 'harsh';

/** How often an execution has had each cost. */
type Tally = Readonly<Record<Cost, number>>;

/** Each rule returns the preemptions that it takes from an execution, which has `bound` of them. */
const RULES: readonly ((tally: Tally, bound: number) => number)[] = [
  // Each deviation takes one.
  ({ deviation }) => deviation,
  // So does the extreme random number.
  ({ draw }) => Math.min(draw, 1),
  // All variations together take one, but only in an execution with a fault.
  ({ variation, fault }) => Math.min(variation, fault, 1),
  // All harsh choices together take one, unless the bound is 0.
  ({ harsh }, bound) => Math.min(harsh, bound, 1),
];

export class Ledger {
  /** The preemptions that remain. A draw is known only once it has happened, so it may take this below 0. */
  left: number;
  readonly #bound: number;
  readonly #tally = { deviation: 0, draw: 0, variation: 0, fault: 0, harsh: 0 };

  constructor(bound: number) {
    this.left = this.#bound = bound;
  }

  has(cost: Cost): boolean {
    return this.#tally[cost] > 0;
  }

  /** The preemptions that one more step with this cost would take. */
  priceOf(cost: Cost | undefined): number {
    if (cost === undefined) return 0;
    const next = { ...this.#tally, [cost]: this.#tally[cost] + 1 };
    return sumOf(RULES, (rule) => rule(next, this.#bound) - rule(this.#tally, this.#bound));
  }

  affords(cost: Cost | undefined): boolean {
    // Below 0, the search itself prunes a variation. It stays listed, because that makes its point a part of the schedule.
    return this.left > 0 || this.priceOf(cost) === 0 || (this.left < 0 && cost === 'variation');
  }

  charge(cost: Cost | undefined): void {
    this.left -= this.priceOf(cost);
    if (cost !== undefined) this.#tally[cost]++;
  }
}
