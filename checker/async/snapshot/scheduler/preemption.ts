/** Counts preemptions for async code with snapshotted fakes, whose search is bounded by their number in each process. */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { readyTimers } from '../../runtime/virtual-timers.ts';
import { type ActiveProcess, callId, parallelismOf, type ReadyEvent } from './ready-events.ts';

/**
 * The events that need no preemption. The current call continues for as long as it can, and then any other call may. Within a call the
 * oldest event comes first, so a response that arrives before an older one counts as a preemption too. A slow call comes last.
 */
export function withoutPreemption(active: ActiveProcess): ReadonlySet<ReadyEvent> {
  const { state, snapshot } = active;
  const ready = active.ready.filter(({ isQueued }) => !isQueued);
  const slow = ready.length > 1 ? state[HIDDEN_FIELD].slowPeriod?.calls : undefined;
  const prompt = ready.filter(({ event: [id] }) => !slow?.includes(callId(active, id)));
  const oldest = new Map<string, ReadyEvent>();
  for (const event of prompt.length > 0 ? prompt : ready) {
    const other = oldest.get(event.call);
    if (other === undefined || event.age < other.age) oldest.set(event.call, event);
  }
  const currentEvent = oldest.get(snapshot.current);
  return new Set(currentEvent === undefined ? oldest.values() : [currentEvent]);
}

/**
 * By how much the preemption bound of a process is lowered because of its many parallel requests. With n requests, each preemption
 * multiplies the states by about n², so twenty requests with two preemptions would take minutes.
 */
export function boundReduction(active: ActiveProcess, bound: number): number {
  const pending = parallelismOf(active);
  return Math.min(bound, Number(pending > 10) + Number(pending > 24));
}

/** Whether the process waits for anything that could overtake the response to a request. */
export function hasOtherEvents(active: ActiveProcess): boolean {
  const { calls, timers } = active.snapshot;
  return (
    active.ready.length > 1 ||
    parallelismOf(active) > 1 ||
    calls.length > 0 ||
    readyTimers(timers, active.time).length > 0
  );
}
