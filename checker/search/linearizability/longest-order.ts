/** Linearizes the calls of one counterexample for its report. If no linearization exists, finds the longest partial one. */

import type { Order } from './linearizer.ts';
import { memoisedObject } from './memoised-object.ts';
import { OrderSearch } from './order-search.ts';
import { type Call, endOf, type SequentialObject, type TimedCall } from './sequential-object.ts';

interface Linearization {
  readonly isLinearizable: boolean;
  /**
   * The calls in an order in which the object returns the recorded responses, or the longest such prefix if not all calls can be ordered.
   * Each call has the response that it gets in this order.
   */
  readonly order: readonly TimedCall[];
}

/**
 * Searches for a linearization of the calls of a model.
 * @param ordering the order that it must respect
 */
export function linearize(
  calls: readonly TimedCall[],
  sequential: SequentialObject<Call, unknown>,
  keeps: Order,
): Linearization {
  const object = memoisedObject(sequential);
  const threads = threadsOf(calls);
  const steps = threads.map((thread) =>
    thread.map((one) => ({
      operation: object.operationOf(one),
      answer: one.answer === undefined ? undefined : object.answers.idOf(one.answer),
      after: threads.map((others) => countBefore(one, others, keeps)),
    })),
  );
  const search = new OrderSearch(steps, object);
  let longest: readonly number[] = [];
  let fewest = Number.POSITIVE_INFINITY;
  const isLinearizable = search.succeeds(undefined, () => {
    if (search.missing >= fewest) return;
    fewest = search.missing;
    longest = [...search.order];
  });
  let state = object.initial;
  const left = threads.map((thread) => [...thread]);
  const order = (isLinearizable ? search.order : longest).map((thread): TimedCall => {
    const call = left[thread]!.shift()!;
    const effect = object.effectOf(state, object.operationOf(call))!;
    state = effect.state;
    return { ...call, answer: object.answers.valueOf(effect.answer) };
  });
  return { isLinearizable: isLinearizable === true, order };
}

/** One thread for the calls of each client, then one for each call that a crash interrupted. */
function threadsOf(calls: readonly TimedCall[]): readonly (readonly TimedCall[])[] {
  const isCutOff = (one: TimedCall) => endOf(one) === 'cut off';
  const clients = new Set(calls.map(({ client }) => client));
  return [
    ...[...clients].map((own) => calls.filter((one) => one.client === own && !isCutOff(one))),
    ...calls.filter(isCutOff).map((one) => [one]),
  ];
}

/** How many calls of a thread must take effect before a call. */
const countBefore = (
  { client, from }: TimedCall,
  others: readonly TimedCall[],
  keeps: Order,
): number =>
  keeps === 'real-time' || others[0]?.client === client
    ? others.filter(({ answer, to = Infinity }) => answer !== undefined && to <= from).length
    : 0;
