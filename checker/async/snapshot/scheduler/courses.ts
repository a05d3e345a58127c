/** Lets code continue at different times, with snapshotted fakes, to find the lifetimes that it keeps in no recognisable form. */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { START } from '../../runtime/virtual-host.ts';
import {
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
import type { ActiveProcess, ReadyEvent } from './ready-events.ts';
import type { State } from './state.ts';
import { startedTask, stepsIn } from './task-state.ts';
import type { Waits } from './waits.ts';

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

type CourseAt = (time: number) => Course;

/** The course of a task, or of a request to it, as a function of the time at which it begins. */
export const beginningOf =
  (waits: Waits, active: ActiveProcess, call: string): CourseAt =>
  (time) => {
    const state = { ...active.state, ...(call === '' && startedAt([active], time)) };
    return courseOf(waits, { ...active, state }, time, { call });
  };

/** The same for one that continues with an event. */
export const continuationOf =
  (waits: Waits, active: ActiveProcess, ready: ReadyEvent): CourseAt =>
  (time) =>
    courseOf(waits, active, time, { call: ready.call, first: ready });

export function phasesIn(waits: Waits, { now, last, isSampled }: Span, courseAt: CourseAt) {
  if (!isSampled || last < now + CYCLE) return [];
  const courses = PHASES.map((phase) => courseAt(timeOfPhase(phase, now, START)));
  return phasesThatMatter(courses, waits.onLimit);
}

export function changesIn(waits: Waits, span: Span, courseAt: CourseAt): readonly number[] {
  const bisection = changesOfCourse(span, waits.onLimit);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next(courseAt(probe.value));
  return probe.value;
}

function courseOf(
  waits: Waits,
  start: ActiveProcess,
  begin: number,
  { call, first }: { readonly call: string; readonly first?: ReadyEvent },
): Course {
  const process = waits.processOf(start);
  const steps: { calls: string; data: string; isLater: boolean }[] = [];
  const isNext = (ready: ReadyEvent) =>
    first && steps.length === 0 ? ready.event[0] === first.event[0] : ready.call === call;
  let [{ state }, time, sleeps] = [start, begin, 0];
  for (;;) {
    const active = process.activeIn(state, () => time);
    if (active === undefined || stepsIn(active.log) >= waits.settings.maxSteps) break;
    const [next] = withoutPreemption({ ...active, ready: active.ready.filter(isNext) });
    if (next === undefined) {
      const own = [...active.snapshot.timers.values()].filter((timer) => timer.call === call);
      const due = Math.min(...own.map(({ due }) => due));
      if (due <= time || due === Infinity) break;
      if (++sleeps > LIMITS.sleeps.max) {
        waits.onLimit(LIMITS.sleeps);
        break;
      }
      time = due;
      continue;
    }
    const { requests, timers, failures } = process.after(active, next.event).snapshot;
    const made = active.snapshot.requests.get(Number(next.event[0]));
    const all = [...(made ? [made] : []), ...requests.values()];
    const methods = all.map(({ fake, method }) => `${fake}.${method}`);
    state = { ...state, ...process.deliver(active, next).changes };
    const { [HIDDEN_FIELD]: _, ...status } = process.taskIn(state);
    steps.push({
      calls: String([methods, timers.size, failures.has(next.call)]),
      data: canonicalKey([next.event[1], next.effect, all.map(({ args }) => args), status]),
      isLater: sleeps > 0,
    });
  }
  const [early, later] = [steps.filter((step) => !step.isLater), steps.filter((s) => s.isLater)];
  const { [HIDDEN_FIELD]: _, ...status } = process.taskIn(state);
  const fakes = [...process.fakes.keys()].map((name) => state[name]);
  const rest = [String(later.map(({ calls }) => calls)), String(later.map(({ data }) => data))];
  return {
    calls: String(early.map(({ calls }) => calls)),
    data: early.map(({ data }) => data),
    ending: [status, ...fakes, ...rest].map(canonicalKey),
  };
}
