/**
 * The strategy of the linearizability check for recorded histories: partitions a history by key, and tries four searches on each partition,
 * from the cheapest to the most complete.
 */

import { keyOf } from '../../search/linearizability/equality.ts';
import { LinearizationSearch } from '../../search/linearizability/linearization-search.ts';
import { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';
import type { RecordedCall } from './called-object.ts';
import { idOf, refuseWrongKeys, type SomeObject } from './called-object.ts';
import { Contradictions } from './contradictions.ts';
import { firstUnexplained } from './first-unexplained.ts';
import { endOf, linesOf, threadsOf } from './timeline.ts';

/**
 * Searches for a linearization of a recorded history.
 * @param limit the maximum number of configurations in each search
 * @returns a few calls whose responses contradict one another; none if the history is linearizable; undefined if it is undecided
 */
export function contradictionIn(
  history: readonly RecordedCall[],
  object: SomeObject,
  most: number,
): readonly RecordedCall[] | undefined {
  refuseWrongKeys(history, object);
  const recorded = new Map<KeyedCall, RecordedCall>();
  for (const one of history.toSorted((a, b) => a.from - b.from))
    recorded.set({ ...one, client: idOf(one.client) }, one);
  const briefly: Search = (calls, memoised) =>
    ordered(calls, memoised, Math.min(most, 20_000 + 2 * calls.length));
  const locally: Search = (calls, memoised) => new Contradictions(calls, memoised).local();
  const inTime: Search = (calls, memoised) => {
    const first = firstUnexplained(calls, memoised, most);
    return first?.flatMap((one) => new Contradictions(calls, memoised).endingWith(one));
  };
  const fully: Search = (calls, memoised) => ordered(calls, memoised, most);
  let parts = partsOf([...recorded.keys()], object);
  // The long searches come last, because they are not needed if another key or a few consecutive calls already have a contradiction.
  for (const search of [briefly, locally, inTime, fully]) {
    const undecided: (readonly TimedCall[])[] = [];
    for (const part of parts) {
      const found = search(part, new MemoisedObject(object));
      if (found === undefined) undecided.push(part);
      else if (found.length > 0) return found.map((one) => recorded.get(one)!);
    }
    parts = undecided;
  }
  return parts.length === 0 ? [] : undefined;
}

type Search = (
  calls: readonly TimedCall[],
  object: MemoisedObject,
) => readonly TimedCall[] | undefined;

type KeyedCall = TimedCall & Pick<RecordedCall, 'key'>;

/** Partitions the calls by object and by key. */
function partsOf(
  calls: readonly KeyedCall[],
  { key }: SomeObject,
): readonly (readonly TimedCall[])[] {
  const parts = new Map<string, TimedCall[]>();
  for (const one of calls) {
    const own = `${keyOf(one.key)} ${keyOf(key?.(one.call))}`;
    const part = parts.get(own);
    if (part === undefined) parts.set(own, [one]);
    else part.push(one);
  }
  return [...parts.values()];
}

/** Like `findContradiction`, for one partition, by backtracking. */
function ordered(
  calls: readonly TimedCall[],
  object: MemoisedObject,
  most: number,
): readonly TimedCall[] | undefined {
  const lines = linesOf(calls.filter(({ to }) => to !== undefined));
  const unanswered = calls.filter(({ to }) => to === undefined);
  const search = new LinearizationSearch(threadsOf(lines, unanswered, object, false), object);
  /** The earliest call, by completion time, that cannot be linearized. */
  let last: TimedCall | undefined;
  const found = search.succeeds(most, () => {
    let next: TimedCall | undefined;
    for (const [at, line] of lines.entries()) {
      const one = line[search.counts[at]!];
      if (endOf(one) < endOf(next)) next = one;
    }
    if (last === undefined || endOf(next) > endOf(last)) last = next;
  });
  if (found === undefined) return undefined;
  return found || last === undefined ? [] : new Contradictions(calls, object).endingWith(last);
}
