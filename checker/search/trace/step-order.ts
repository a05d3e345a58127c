/** Reorders the independent steps of a counterexample so that it is easier to read. */

import { checkDeadline } from '../engine/limits/deadline.ts';
import type { TraceStep } from './trace.ts';

/** If the optimisation needs more prefixes than this, the steps keep their order. */
const MOST_BEGINNINGS = 20_000;

/** Longer traces keep their order, because the time to reorder them grows faster than their length. */
const MAX_STEPS = 256;

/** A set of steps that can start a segment, in their best order. */
interface Beginning {
  /** The number of steps of each process. */
  readonly taken: readonly number[];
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
export function readableOrder(steps: readonly TraceStep[], kept = 0): readonly number[] {
  if (steps.length > MAX_STEPS) return [...steps.keys()];
  const order = Array.from({ length: kept }, (_, at) => at);
  for (let from = kept; from < steps.length; from = order.length) {
    const fixed = steps.findIndex((step, at) => at >= from && processOf(step) === undefined);
    const end = Math.min(fixed < 0 ? steps.length : fixed, steps.length - 1);
    order.push(...bestOrder(steps, from, end), end);
  }
  return order;
}

/** The process that takes a step; undefined if the step may affect all processes. */
const processOf = ({ transition }: TraceStep): string | undefined =>
  'process' in transition && transition.kind !== 'lie' ? transition.process : undefined;

/** The best order of neighbouring steps, each of one process, by dynamic programming over the sets of steps that can come first. */
function bestOrder(steps: readonly TraceStep[], from: number, end: number): readonly number[] {
  const indices = Array.from({ length: end - from }, (_, index) => from + index);
  const ofStep = (at: number) => processOf(steps[at]!);
  /** The steps of each process. */
  const chains = [...new Set(indices.map(ofStep))].map((one) =>
    indices.filter((at) => ofStep(at) === one),
  );
  /** Whether the message that a step takes, if it takes one, was sent before. */
  const isSent = (at: number, taken: readonly number[]) =>
    chains.every((chain, process) => {
      const place = chain.indexOf((steps[at]!.sentAt ?? 0) - 1);
      return place < 0 || place < taken[process]!;
    });
  /** The contribution of a step at a position to the waiting time of messages, in steps from sending to delivery. */
  const waiting = (at: number, position: number) => {
    const sent = steps.filter(({ sentAt }) => sentAt === at + 1).length;
    return position * ((steps[at]!.sentAt === undefined ? 0 : 1) - sent);
  };
  /** Extends a prefix by the next step of each process that can take one. */
  const longer = ({ taken, last, order, cost }: Beginning): readonly Beginning[] =>
    chains.flatMap((chain, process) => {
      const at = chain[taken[process]!];
      if (at === undefined || !isSent(at, taken)) return [];
      return {
        taken: taken.with(process, taken[process]! + 1),
        last: process,
        order: [...order, at],
        cost: cost + (process === last ? 0 : 1) + waiting(at, from + order.length),
      };
    });
  let all: readonly Beginning[] = [{ taken: chains.map(() => 0), last: -1, order: [], cost: 0 }];
  for (const _ of indices) {
    checkDeadline();
    all = cheapestOfEach(all.flatMap(longer));
    if (all.length > MOST_BEGINNINGS) return indices;
  }
  return all.reduce((least, one) => (one.cost < least.cost ? one : least)).order;
}

/** Keeps the cheapest of all prefixes with the same steps and the same last process. */
function cheapestOfEach(all: readonly Beginning[]): readonly Beginning[] {
  const cheapest = new Map<string, Beginning>();
  for (const one of all) {
    const key = `${one.taken} ${one.last}`;
    const known = cheapest.get(key);
    if (known === undefined || one.cost < known.cost) cheapest.set(key, one);
  }
  return [...cheapest.values()];
}
