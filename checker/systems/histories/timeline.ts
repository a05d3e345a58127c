/** The real-time order of recorded calls. */

import type { TimedCall } from '../../language/linearizability/sequential-object.ts';

/** The completion time of a call; infinite if it never completed, or if there is no call. */
export const completionTime = (call: Pick<TimedCall, 'to'> | undefined): number =>
  call?.to ?? Number.POSITIVE_INFINITY;

/** Binary search for the length of the prefix of the calls that satisfies a predicate, which must be false for all later calls. */
export function countWhile(
  calls: readonly TimedCall[],
  predicate: (call: TimedCall) => boolean,
): number {
  let [low, high] = [0, calls.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(calls[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The completed calls, by completion time. */
export const completedCalls = (calls: readonly TimedCall[]): readonly TimedCall[] =>
  calls.filter(({ to }) => to !== undefined).sort(byCompletion);

export const byCompletion = (a: Pick<TimedCall, 'to'>, b: Pick<TimedCall, 'to'>): number =>
  completionTime(a) - completionTime(b);
