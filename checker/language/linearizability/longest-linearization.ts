/** Finds a linearization of a counterexample's calls and responses for its report, or else the longest partial one. */

import { LinearizationSearch } from './linearization-search.ts';
import type { Order } from './linearizer.ts';
import { memoisedObject } from './memoised-object.ts';
import { type AnyObject, callStatus, type TimedCall } from './sequential-object.ts';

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
  sequential: AnyObject,
  ordering: Order,
): Linearization {
  const object = memoisedObject(sequential);
  const threads = threadsOf(calls);
  const operations = threads.map((thread) =>
    thread.map((call) => ({
      operation: object.operationOf(call),
      response: call.answer === undefined ? undefined : object.responses.idOf(call.answer),
      minCounts: threads.map((others) => countBefore(call, others, ordering)),
    })),
  );
  const search = new LinearizationSearch(operations, object);
  let longest: readonly number[] = [];
  let minRemaining = Number.POSITIVE_INFINITY;
  const isLinearizable = search.succeeds(() => {
    if (search.remaining >= minRemaining) return;
    minRemaining = search.remaining;
    longest = [...search.order];
  });
  let state = object.initial;
  const queues = threads.map((thread) => [...thread]);
  const order = (isLinearizable ? search.order : longest).map((thread): TimedCall => {
    const call = queues[thread]!.shift()!;
    const effect = object.effectOf(state, object.operationOf(call))!;
    state = effect.state;
    return { ...call, answer: object.responses.valueOf(effect.response) };
  });
  return { isLinearizable: isLinearizable === true, order };
}

/** One thread for the calls of each client, then one for each call that a crash interrupted. */
function threadsOf(calls: readonly TimedCall[]): readonly (readonly TimedCall[])[] {
  const isInterrupted = (call: TimedCall) => callStatus(call) === 'cut off';
  const clients = new Set(calls.map(({ client }) => client));
  return [
    ...[...clients].map((owner) =>
      calls.filter((call) => call.client === owner && !isInterrupted(call)),
    ),
    ...calls.filter(isInterrupted).map((call) => [call]),
  ];
}

/** How many calls of a thread must take effect before a call. */
const countBefore = (
  { client, from }: TimedCall,
  others: readonly TimedCall[],
  ordering: Order,
): number =>
  ordering === 'real-time' || others[0]?.client === client
    ? others.filter(({ answer: response, to = Infinity }) => response !== undefined && to <= from)
        .length
    : 0;
