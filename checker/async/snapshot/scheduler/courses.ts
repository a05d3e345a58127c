/** Lets code continue at different times, with snapshotted fakes, to find the lifetimes that it keeps in no recognisable form. */

import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { START } from '../../runtime/virtual-host.ts';
import {
  COURSE_LENGTH,
  type Course,
  CYCLE,
  changesOfCourse,
  PHASES,
  phasesThatMatter,
  type Span,
  timeOfPhase,
} from '../../tasks/moments.ts';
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

/** Windows and dates are looked for only before the first wait, because there are too many states after it. */
export function spanFrom(state: State, last: number): Span {
  const { time: now, lateStart, slowCall } = state[HIDDEN_FIELD];
  return { now, last, isSampled: !lateStart && !slowCall };
}

/** The course of a task, or of a request to it, as a function of the time at which it begins. */
export const beginningOf =
  (process: Process, active: ActiveProcess, call: string) =>
  (time: number, passesSleeps = false): Course => {
    const state = { ...active.state, ...(call === '' && startedAt([active], time)) };
    return courseOf(
      process,
      state,
      time,
      (ready) => ready.call === call,
      COURSE_LENGTH,
      passesSleeps,
    );
  };

export function phasesIn({ now, last, isSampled }: Span, courseAt: ReturnType<typeof beginningOf>) {
  if (!isSampled || last < now + CYCLE) return [];
  return phasesThatMatter(PHASES.map((phase) => courseAt(timeOfPhase(phase, now, START), true)));
}

/** The times after which an event that reads the clock has other consequences. */
export function changesOfEvent(process: Process, state: State, { event }: ReadyEvent, span: Span) {
  return changesIn(span, (time) =>
    courseOf(process, state, time, (ready) => ready.event[0] === event[0], 1),
  );
}

export function changesIn(span: Span, courseAt: (time: number) => Course): readonly number[] {
  const bisection = changesOfCourse(span);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next(courseAt(probe.value));
  return probe.value;
}

function courseOf(
  process: Process,
  start: State,
  begin: number,
  isNext: (ready: ReadyEvent) => boolean,
  length: number,
  passesSleeps = false,
): Course {
  const calls: unknown[] = [];
  const data: unknown[] = [];
  for (let [state, time] = [start, begin]; calls.length < length; ) {
    const active = process.activeIn(state, () => time);
    if (active === undefined) break;
    const [next] = withoutPreemption({ ...active, ready: active.ready.filter(isNext) });
    if (next === undefined) {
      const due = Math.min(...Array.from(active.snapshot.timers.values(), ({ due }) => due));
      if (!passesSleeps || due <= time || due === Infinity) break;
      time = due;
      continue;
    }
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
