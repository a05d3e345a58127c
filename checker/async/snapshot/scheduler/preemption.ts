/**
 * Counts preemptions for async code with snapshotted fakes, whose search is bounded by their number in each process. A `call` names a
 * request to a task that acts as a server, and is empty for the task itself.
 */

import { readyTimers } from '../../runtime/virtual-timers.ts';
import { type EventCandidate, type LiveProcess, parallelismOf } from './ready-events.ts';

/**
 * The events that need no preemption. The current call continues for as long as it can, and then any other call may. Within a call the
 * oldest event comes first, so a response that overtakes another counts as a preemption too.
 * @param current the call that received the last event
 */
export function withoutPreemption<Event extends EventCandidate>(
  ready: readonly Event[],
  current: string,
): ReadonlySet<Event> {
  const oldest = new Map<string, Event>();
  for (const event of ready) {
    const other = oldest.get(event.call);
    if (other === undefined || event.age < other.age) oldest.set(event.call, event);
  }
  const currentEvent = oldest.get(current);
  return new Set(currentEvent === undefined ? oldest.values() : [currentEvent]);
}

/**
 * How many preemptions a process forfeits by having this many requests pending at once. With n requests, each preemption multiplies the
 * states by about n², so twenty requests with two preemptions would take minutes.
 */
const forfeitedPreemptions = (pending: number): number =>
  Number(pending > 10) + Number(pending > 24);

/** The preemptions that a process loses because of its many parallel requests. Requests on one connection have only one order. */
export function forfeitedBy(live: LiveProcess, bound: number): number {
  return Math.min(bound, forfeitedPreemptions(parallelismOf(live, live.snapshot.requests)));
}

/** Whether the process waits for anything that could overtake the response to a request. */
export function waitsForMore(live: LiveProcess): boolean {
  const { requests, calls, timers } = live.snapshot;
  return (
    live.ready.length > 1 ||
    parallelismOf(live, requests) > 1 ||
    calls.length > 0 ||
    readyTimers(timers, live.time).length > 0
  );
}
