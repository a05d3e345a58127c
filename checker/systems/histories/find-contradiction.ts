/**
 * The strategy of the linearizability check for recorded histories: partitions a history by key, and tries four searches on each partition,
 * from the cheapest to the most complete. Each search looks for a contradiction: a few calls whose responses no sequential order explains.
 */

import { groupBy } from '../../language/collections.ts';
import { keyOf } from '../../language/linearizability/equality.ts';
import { LinearizationSearch } from '../../language/linearizability/linearization-search.ts';
import { MemoisedObject } from '../../language/linearizability/memoised-object.ts';
import type { AnyObject, TimedCall } from '../../language/linearizability/sequential-object.ts';
import { ContradictionFinder } from './contradiction-finder.ts';
import { CONFIGURATIONS_PER_CALL, findFirstNonLinearizable } from './just-in-time.ts';
import { clientId, type RecordedCall, validateKeyFunction } from './recorded-call.ts';
import { buildThreads, completionTime, packIntoChains } from './timeline.ts';

/**
 * Searches for a linearization of a recorded history.
 * @param limit the maximum number of nodes that each search stores at a time
 * @returns a few calls whose responses contradict one another; none if the history is linearizable; undefined if it is undecided
 */
export function findContradiction(
  history: readonly RecordedCall[],
  object: AnyObject,
  limit: number,
): readonly RecordedCall[] | undefined {
  validateKeyFunction(history, object);
  const originals = new Map<KeyedCall, RecordedCall>();
  for (const call of history.toSorted((a, b) => a.from - b.from))
    originals.set({ ...call, client: clientId(call.client) }, call);
  const briefBacktracking: Search = (calls, memoised) =>
    searchByBacktracking(calls, memoised, Math.min(limit, 20_000 + 2 * calls.length));
  const slidingWindow: Search = (calls, memoised) =>
    new ContradictionFinder(calls, memoised).findInWindows();
  const justInTime: Search = (calls, memoised) => {
    const first = findFirstNonLinearizable(calls, memoised, limit);
    return first?.flatMap((call) => new ContradictionFinder(calls, memoised).endingWith(call));
  };
  const fullBacktracking: Search = (calls, memoised) =>
    searchByBacktracking(calls, memoised, limit);
  let partitions = partitionByKey(originals.keys(), object);
  // The long searches come last, because they are not needed if another key or a few consecutive calls already have a contradiction.
  for (const search of [briefBacktracking, slidingWindow, justInTime, fullBacktracking]) {
    const undecided: Calls[] = [];
    for (const partition of partitions) {
      const found = search(partition, new MemoisedObject(object));
      if (found === undefined) undecided.push(partition);
      else if (found.length > 0) return found.map((call) => originals.get(call)!);
    }
    partitions = undecided;
  }
  return partitions.length === 0 ? [] : undefined;
}

type Calls = readonly TimedCall[];
type Search = (calls: Calls, object: MemoisedObject) => Calls | undefined;

type KeyedCall = TimedCall & Pick<RecordedCall, 'key'>;

/** Partitions the calls by object and by key. */
const partitionByKey = (calls: Iterable<KeyedCall>, { key }: AnyObject): readonly Calls[] => [
  ...groupBy(calls, (call) => `${keyOf(call.key)} ${keyOf(key?.(call.call))}`).values(),
];

/** A round of backtracking that linearizes fewer calls is the last, however low its limit is. */
const MIN_CALLS_PER_ROUND = 100;

/**
 * Like `findContradiction`, for one partition, by backtracking. It runs in rounds of `limit` nodes for as long as it advances through the
 * history, so a long history needs more rounds but no more nodes at a time.
 */
function searchByBacktracking(calls: Calls, object: MemoisedObject, limit: number) {
  const chains = packIntoChains(calls.filter(({ to }) => to !== undefined));
  const pending = calls.filter(({ to }) => to === undefined);
  const search = new LinearizationSearch(buildThreads(chains, pending, object, false), object);
  /** The earliest call, by completion time, that cannot be linearized. */
  let last: TimedCall | undefined;
  const onDeadEnd = () => {
    let next: TimedCall | undefined;
    for (const [index, chain] of chains.entries()) {
      const call = chain[search.counts[index]!];
      if (completionTime(call) < completionTime(next)) next = call;
    }
    if (last === undefined || completionTime(next) > completionTime(last)) last = next;
  };
  const minProgress = Math.max(MIN_CALLS_PER_ROUND, limit / CONFIGURATIONS_PER_CALL);
  for (;;) {
    const { remaining } = search;
    const found = search.succeeds(limit, onDeadEnd);
    if (found !== undefined)
      return found || !last ? [] : new ContradictionFinder(calls, object).endingWith(last);
    if (remaining - search.remaining < minProgress) return undefined;
    search.forget();
  }
}
