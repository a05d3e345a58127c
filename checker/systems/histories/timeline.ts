/** Converts recorded calls and responses to the threads of a `LinearizationSearch`, constrained by their real-time order. */

import { addTo } from '../../language/collections.ts';
import type { ThreadOperation } from '../../language/linearizability/linearization-search.ts';
import type { MemoisedObject } from '../../language/linearizability/memoised-object.ts';
import type { TimedCall } from '../../language/linearizability/sequential-object.ts';

/** The completion time of a call; infinite if it never completed, or if there is no call. */
export const completionTime = (call: Pick<TimedCall, 'to'> | undefined): number =>
  call?.to ?? Number.POSITIVE_INFINITY;

/**
 * Packs calls into as few chains as possible, so that the calls of a chain do not overlap. Clients are ignored, because a client may continue
 * after a call that got no response.
 * @param calls in the order of their invocation
 */
export function packIntoChains(calls: readonly TimedCall[]): readonly (readonly TimedCall[])[] {
  const chains: TimedCall[][] = [];
  for (const call of calls) {
    const freeChain = chains.find((chain) => completionTime(chain.at(-1)) < call.from);
    if (freeChain === undefined) chains.push([call]);
    else freeChain.push(call);
  }
  return chains;
}

/**
 * Builds one thread for each chain, followed by threads for the other calls, which may have any response.
 * @param isRepeatable whether the other calls may take effect several times
 */
export function buildThreads(
  chains: readonly (readonly TimedCall[])[],
  others: readonly TimedCall[],
  object: MemoisedObject,
  isRepeatable: boolean,
): readonly (readonly ThreadOperation[])[] {
  const predecessorCounts = ({ from }: TimedCall) =>
    chains.map((chain) => countWhile(chain, ({ to = 0 }) => to < from));
  const threads = chains.map((chain) =>
    chain.map((call): ThreadOperation => {
      const response = object.responses.idOf(call.answer);
      return { operation: object.operationOf(call), response, minCounts: predecessorCounts(call) };
    }),
  );
  const rest = new Map<unknown, ThreadOperation[]>();
  for (const call of others) {
    const { to } = call;
    const operation = object.operationOf(call);
    const minCounts = predecessorCounts(call);
    const step = { operation, response: undefined, minCounts, isRepeatable };
    if (to === undefined) {
      // Among equal calls that may take effect at any later time, it is enough to try the earliest first.
      addTo(rest, operation, step);
    } else {
      const maxCounts = chains.map((chain) => countWhile(chain, ({ from }) => from <= to));
      rest.set(call, [{ ...step, maxCounts }]);
    }
  }
  return [...threads, ...rest.values()];
}

/** Binary search for the length of the prefix of a chain that satisfies a predicate, which must be false for all later calls. */
function countWhile(chain: readonly TimedCall[], predicate: (call: TimedCall) => boolean): number {
  let [low, high] = [0, chain.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(chain[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The completed calls, by completion time. */
export const completedCalls = (calls: readonly TimedCall[]): readonly TimedCall[] =>
  calls.filter(({ to }) => to !== undefined).sort((a, b) => completionTime(a) - completionTime(b));
