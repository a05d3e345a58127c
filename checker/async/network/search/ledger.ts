/** Counts the preemptions of an execution on the network. Each step declares its cost, and the rules here say what that comes to. */

import { sumOf } from '../../../language/collections.ts';

/**
 * - `deviation`: anything that `deviations.ts` lists.
 * - `early`: the deviation in which a request begins early, or out of turn.
 * - `draw`: an extreme random number.
 * - `variation`: another framing.
 * - `turn`: the variation in which two segments arrive in one turn of the event loop.
 * - `reorder`: the request of another node first.
 * - `moment`: a request begins during a stall, before the nodes are idle.
 * - `row`: after that, another one begins without a wait.
 * - `fault`: a step that spends the budget of a fault, or follows from one.
 * - `harsh`: the choice that a fault is silent, or ends inside a write.
 * - `stall`: a partition or a pause begins.
 */
export type Cost =
  | 'deviation'
  | 'early'
  | 'draw'
  | 'variation'
  | 'turn'
  | 'reorder'
  | 'moment'
  | 'row'
  | 'fault'
  | 'harsh'
  | 'stall';

/** A step with one of these costs has the listed ones too. */
const INCLUDES: Partial<Record<Cost, readonly Cost[]>> = {
  early: ['deviation'],
  turn: ['variation'],
  stall: ['fault', 'harsh'],
};

const partsOf = (cost: Cost): readonly Cost[] => [cost, ...(INCLUDES[cost] ?? [])];

export const isDisturbing = (cost: Cost | undefined): boolean =>
  cost !== undefined && partsOf(cost).some((part) => part === 'fault' || part === 'deviation');

/** How often an execution has had each cost. */
type Tally = Readonly<Record<Cost, number>>;

function withStep(tally: Tally, cost: Cost | undefined): Tally {
  const next = { ...tally };
  for (const part of cost ? partsOf(cost) : []) next[part]++;
  return next;
}

/** Each rule returns the preemptions that it takes from an execution, which has `bound` of them. */
const RULES: readonly ((tally: Tally, bound: number) => number)[] = [
  // Each deviation takes one.
  ({ deviation }) => deviation,
  // So does the extreme random number.
  ({ draw }) => Math.min(draw, 1),
  // One more pays for all harsh choices, unless the bound is 0, and beside a fault for all variations, reordered requests, and moments
  // after the first. An early request pays for reordered ones too. So the declared order of the tasks decides neither the faults nor the
  // orders of requests.
  ({ harsh, fault, variation, reorder, early, moment }, bound) =>
    Math.max(
      Math.min(harsh, bound, 1),
      Math.min(fault, variation + (early ? 0 : reorder) + Math.max(moment - 1, 0), 1),
    ),
  // Each framing at each moment of each stall would multiply the executions.
  ({ moment, variation }) => Math.min(moment, variation, 1),
];

export class Ledger {
  /** The preemptions that remain. */
  left: number;
  readonly #bound: number;
  #tally: Tally = {
    deviation: 0,
    early: 0,
    draw: 0,
    variation: 0,
    turn: 0,
    reorder: 0,
    moment: 0,
    row: 0,
    fault: 0,
    harsh: 0,
    stall: 0,
  };

  constructor(bound: number) {
    this.left = this.#bound = bound;
  }

  has(cost: Cost): boolean {
    return this.#tally[cost] > 0;
  }

  /** The preemptions that one more step with this cost would take. */
  priceOf(cost: Cost | undefined): number {
    if (cost === undefined) return 0;
    const next = withStep(this.#tally, cost);
    return sumOf(RULES, (rule) => rule(next, this.#bound) - rule(this.#tally, this.#bound));
  }

  affords(cost: Cost | undefined): boolean {
    return this.left > 0 || this.priceOf(cost) === 0;
  }

  /** The deviations of the execution after one more step with this cost. What a bound of 0 allows is no deviation. */
  deviationsAfter(cost: Cost | undefined): number {
    const next = withStep(this.#tally, cost);
    return sumOf(RULES, (rule) => rule(next, 0));
  }

  charge(cost: Cost | undefined): void {
    this.left -= this.priceOf(cost);
    if (cost !== undefined) this.#tally = withStep(this.#tally, cost);
  }
}
