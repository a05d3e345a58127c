/** Lets code continue at different times, with snapshotted fakes, to find the lifetimes that it keeps in no recognisable form. */

import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { COURSE_LENGTH, type Course, changesOfCourse, type Span } from '../../tasks/moments.ts';
import type { Fields } from '../../tasks/values/property-data.ts';
import { withoutPreemption } from './preemption.ts';
import type { Process } from './process-steps.ts';
import type { ActiveProcess, ReadyEvent } from './ready-events.ts';
import type { State } from './state.ts';
import { startedTask } from './task-state.ts';

/** The changes by which tasks that have had no effects begin at another time. */
export const startedAt = (tasks: readonly ActiveProcess[], began: number): Fields =>
  Object.fromEntries(
    tasks
      .filter(({ snapshot }) => snapshot.hasReadClock)
      .map(({ name, log }) => [name, startedTask({ ...log, began })]),
  );

/** The times after which a task, or a request to it, takes another course if it begins then. */
export function changesOfBeginning(
  process: Process,
  active: ActiveProcess,
  call: string,
  span: Span,
) {
  const isNext = (ready: ReadyEvent) => ready.call === call;
  return bisect(span, (time) => {
    const state = { ...active.state, ...(call === '' && startedAt([active], time)) };
    return courseOf(process, state, time, isNext, COURSE_LENGTH);
  });
}

/** The times after which an event that reads the clock has other consequences. */
export function changesOfEvent(process: Process, state: State, { event }: ReadyEvent, span: Span) {
  return bisect(span, (time) =>
    courseOf(process, state, time, (ready) => ready.event[0] === event[0], 1),
  );
}

function bisect(span: Span, courseAt: (time: number) => Course): readonly number[] {
  const bisection = changesOfCourse(span);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next(courseAt(probe.value));
  return probe.value;
}

function courseOf(
  process: Process,
  start: State,
  time: number,
  isNext: (ready: ReadyEvent) => boolean,
  length: number,
): Course {
  const calls: unknown[] = [];
  const data: unknown[] = [];
  for (let state = start; calls.length < length; ) {
    const active = process.activeIn(state, () => time);
    const [next] = active
      ? withoutPreemption({ ...active, ready: active.ready.filter(isNext) })
      : [];
    if (active === undefined || next === undefined) break;
    const { requests, timers, failures } = process.after(active, next.event).snapshot;
    const made = active.snapshot.requests.get(Number(next.event[0]));
    const all = [...(made ? [made] : []), ...requests.values()];
    calls.push([
      all.map(({ fake, method }) => `${fake}.${method}`),
      timers.size,
      failures.has(next.call),
    ]);
    state = { ...state, ...process.deliver(active, next).changes };
    const { [HIDDEN_FIELD]: _, ...status } = process.taskIn(state);
    data.push([next.event[1], next.effect, all.map(({ args }) => args), status]);
  }
  return { calls: String(calls), data: canonicalKey(data) };
}
