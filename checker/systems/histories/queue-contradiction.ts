/**
 * Decides the history of a queue with distinct items without a search, which would have to try every order of the concurrent enqueues that
 * are still in the queue. Such a history is linearizable unless an item is invented, delivered twice or overtaken, or the queue seems empty
 * while it cannot be (Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs", 2013).
 */

import { toContents } from '../../language/linearizability/contents.ts';
import { keyOf } from '../../language/linearizability/equality.ts';
import { OK } from '../../language/linearizability/objects.ts';
import type { TimedCall } from '../../language/linearizability/sequential-object.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { completedCalls, completionTime, countWhile } from './timeline.ts';

type Calls = readonly TimedCall[];

/** An item that is certainly in the queue after its enqueue has completed, and before the time `until`. */
interface Stay {
  readonly calls: Calls;
  readonly until: number;
}

/**
 * @param calls in the order of their invocation, on a queue that starts empty
 * @returns a few calls that contradict one another; none if they are linearizable; undefined if the items are not distinct
 */
export function findQueueContradiction(calls: Calls): Calls | undefined {
  const enqueues = calls.filter(isEnqueue);
  const dequeues = calls.filter(({ call }) => call.kind === 'dequeue');
  const byItem = new Map(enqueues.map((enqueue) => [keyOf(itemOf(enqueue)), enqueue]));
  if (byItem.size + dequeues.length < calls.length || byItem.has(keyOf(null))) return undefined;
  const completed = completedCalls(dequeues);
  const deliveries = new Map<TimedCall, TimedCall>();
  for (const dequeue of completed.filter(({ answer }) => answer !== null)) {
    const enqueue = byItem.get(keyOf(dequeue.answer));
    if (enqueue === undefined || completionTime(dequeue) < enqueue.from) return [dequeue];
    const earlier = deliveries.get(enqueue);
    if (earlier !== undefined) return [earlier, dequeue];
    deliveries.set(enqueue, dequeue);
  }
  const pending = dequeues.filter(({ to }) => to === undefined);
  const longestStay = longestStays(completedCalls(enqueues), deliveries, pending);
  for (const [enqueue, dequeue] of deliveries) {
    const ahead = longestStay(enqueue.from);
    if (ahead.until > completionTime(dequeue)) return [...ahead.calls, enqueue, dequeue];
  }
  const empties = completed.filter(({ answer }) => answer === null);
  return findWronglyEmpty(empties, longestStay);
}

/** Finds a dequeue that returned nothing, and items of which one was in the queue at every moment of that call. */
function findWronglyEmpty(empties: Calls, longestStay: (time: number) => Stay): Calls {
  for (const empty of empties) {
    const proof = [empty];
    for (let time = empty.from; longestStay(time).until > time; ) {
      proof.push(...longestStay(time).calls);
      time = longestStay(time).until;
      if (time > completionTime(empty)) return proof;
    }
  }
  return [];
}

/**
 * Returns a function that gives, of the items that were enqueued before a time, the one that stays longest.
 * @param enqueues by completion time
 * @param pending the dequeues without a response. At best, they take the undelivered items in this order.
 */
function longestStays(enqueues: Calls, deliveries: Map<TimedCall, TimedCall>, pending: Calls) {
  const longest: Stay[] = [{ calls: [], until: Number.NEGATIVE_INFINITY }];
  let undelivered = 0;
  for (const [index, enqueue] of enqueues.entries()) {
    const dequeue = deliveries.get(enqueue);
    const until = (dequeue ?? pending[undelivered++])?.from ?? Number.POSITIVE_INFINITY;
    const calls = dequeue ? [enqueue, dequeue] : [enqueue];
    longest.push(until > longest[index]!.until ? { calls, until } : longest[index]!);
  }
  return (time: number) => longest[countWhile(enqueues, (call) => completionTime(call) < time)]!;
}

/** The part of the proof that a contradiction cannot show: the items in it that never came out. */
export function lostItemHints(
  contradiction: readonly Omit<TimedCall, 'client'>[],
  calls: readonly Omit<TimedCall, 'client'>[],
): readonly string[] {
  const delivered = new Set(calls.map((call) => (isEnqueue(call) ? '' : keyOf(call.answer))));
  const items = contradiction.filter(isEnqueue).map(itemOf);
  const lost = items.find((item) => !delivered.has(keyOf(item)));
  return lost === undefined ? [] : [`  No dequeue returned ${formatModelValue(lost)}.`];
}

const isEnqueue = ({ call, to, answer }: Omit<TimedCall, 'client'>): boolean =>
  call.kind === 'enqueue' && (to === undefined || answer === OK);

/** The item of an enqueue, in the form in which a dequeue returns it. */
const itemOf = ({ call }: Pick<TimedCall, 'call'>): unknown =>
  toContents(Reflect.get(call, 'value'));
