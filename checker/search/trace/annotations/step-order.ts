/** Reorders the independent steps of a counterexample so that it is easier to read. */

import { groupBy, minBy, range } from '../../../language/collections.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import type { TraceStep } from '../trace.ts';

/** If the optimisation needs more prefixes than this, the steps keep their order. */
const MAX_PREFIXES = 20_000;

/** Longer traces keep their order, because the time to reorder them grows faster than their length. */
const MAX_STEPS = 256;

/** A set of steps that can come first among those being reordered, in their best order. */
interface Prefix {
  /** The number of steps of each process. */
  readonly counts: readonly number[];
  /** The process of the last step. */
  readonly last: number;
  readonly order: readonly number[];
  readonly cost: number;
}

/**
 * The most readable order of the steps of a trace: messages wait for as few steps as possible, and consecutive steps are of the same
 * process if possible. Steps of one process keep their order, and a message is sent before it is received. Steps of all processes, such
 * as ticks, keep their position; so does the last step, which decides the property.
 *
 * @param fixedSteps the number of leading steps that keep their positions
 * @returns the indices of the steps, in their new order
 */
export function readableOrder(steps: readonly TraceStep[], fixedSteps = 0): readonly number[] {
  if (steps.length > MAX_STEPS) return [...steps.keys()];
  const order = range(0, fixedSteps);
  for (let from = fixedSteps; from < steps.length; from = order.length) {
    const fixed = steps.findIndex((step, index) => index >= from && processOf(step) === undefined);
    const end = Math.min(fixed < 0 ? steps.length : fixed, steps.length - 1);
    order.push(...bestOrder(steps, from, end), end);
  }
  return order;
}

/** The process that takes a step; undefined if the step may affect all processes, as a Byzantine message (`lie`) may. */
const processOf = ({ transition }: TraceStep): string | undefined =>
  'process' in transition && transition.kind !== 'lie' ? transition.process : undefined;

/** The best order of consecutive steps, each of one process, by dynamic programming over the sets of steps that can come first. */
function bestOrder(steps: readonly TraceStep[], from: number, end: number): readonly number[] {
  const indices = range(from, end);
  /** The steps of each process. */
  const chains = [...groupBy(indices, (index) => processOf(steps[index]!)).values()];
  /** Whether the message that a step takes, if it takes one, was sent before. */
  const isSent = (index: number, counts: readonly number[]) =>
    chains.every((chain, process) => {
      const indexInChain = chain.indexOf((steps[index]!.sentAt ?? 0) - 1);
      return indexInChain < 0 || indexInChain < counts[process]!;
    });
  /** The contribution of a step at a position to the waiting time of messages, in steps from sending to delivery. */
  const delayCost = (index: number, position: number) => {
    const sent = steps.filter(({ sentAt }) => sentAt === index + 1).length;
    return position * ((steps[index]!.sentAt === undefined ? 0 : 1) - sent);
  };
  /** Extends a prefix by the next step of each process that can take one. */
  const extend = ({ counts, last, order, cost }: Prefix): readonly Prefix[] =>
    chains.flatMap((chain, process) => {
      const index = chain[counts[process]!];
      if (index === undefined || !isSent(index, counts)) return [];
      return {
        counts: counts.with(process, counts[process]! + 1),
        last: process,
        order: [...order, index],
        cost: cost + (process === last ? 0 : 1) + delayCost(index, from + order.length),
      };
    });
  let prefixes: readonly Prefix[] = [{ counts: chains.map(() => 0), last: -1, order: [], cost: 0 }];
  for (const _ of indices) {
    checkDeadline();
    prefixes = cheapestOfEach(prefixes.flatMap(extend));
    if (prefixes.length > MAX_PREFIXES) return indices;
  }
  return minBy(prefixes, ({ cost }) => cost)!.order;
}

/** Keeps the cheapest of all prefixes with the same steps and the same last process. */
function cheapestOfEach(prefixes: readonly Prefix[]): readonly Prefix[] {
  const cheapest = new Map<string, Prefix>();
  for (const prefix of prefixes) {
    const key = `${prefix.counts} ${prefix.last}`;
    const best = cheapest.get(key);
    if (best === undefined || prefix.cost < best.cost) cheapest.set(key, prefix);
  }
  return [...cheapest.values()];
}
