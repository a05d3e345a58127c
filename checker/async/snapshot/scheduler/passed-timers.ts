/** The late starts that pass more timers than a unit lasts for, with snapshotted fakes. Each is one transition. */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { START } from '../../runtime/virtual-host.ts';
import { passedText } from '../../tasks/wait-text.ts';
import {
  farMomentsIn,
  farSpanOf,
  type Lull,
  MAX_PASSED,
  type PassedLull,
} from '../../tasks/waits.ts';
import { timerEventsIn } from '../fakes/fake-state.ts';
import { nextEventTime } from './clock.ts';
import { beginningOf, changesIn, startedAt } from './courses.ts';
import { withoutPreemption } from './preemption.ts';
import { type ActiveProcess, withoutNewCalls } from './ready-events.ts';
import { reversesIdsIn, type State, type TaskStep, withShared } from './state.ts';
import type { Waits } from './waits.ts';

/** A lull, with its tasks and requests that begin late. */
export interface Absence extends Lull {
  readonly state: State;
  readonly absentTasks: readonly ActiveProcess[];
  readonly beginnings: readonly { readonly active: ActiveProcess; readonly call: string }[];
}

interface LullInState extends PassedLull {
  readonly state: State;
}

export function passingSteps(waits: Waits, absence: Absence): readonly TaskStep[] {
  const { state, absentTasks, beginnings } = absence;
  const lulls = lullsAhead(waits, absence);
  const span = farSpanOf(lulls, START);
  if (span === undefined) return [];
  const countUntil = (time: number) => lulls.findLastIndex(({ now }) => now <= time);
  const stateAt = (time: number) => lulls[countUntil(time)]?.state ?? state;
  const changes = beginnings.flatMap(({ active, call }) =>
    changesIn(waits, { ...span, isSampled: true }, (time) =>
      beginningOf(waits, { ...active, state: stateAt(time) }, call)(time),
    ),
  );
  const saved = waits.savedTimes.filter((time) => time > span.now && time <= span.last);
  const times = new Set([...farMomentsIn(lulls, span, changes, waits.onLimit), ...saved]);
  return Array.from(times, (time) => {
    const changed = Object.entries(stateAt(time)).filter(([name, value]) => value !== state[name]);
    const step = {
      describe: () => passedText(time, absence, countUntil(time)),
      changes: { ...Object.fromEntries(changed), ...startedAt(absentTasks, time) },
    };
    return withShared(state, step, { time, lateStart: 1, lateUnit: null });
  });
}

/** The present lull, and the one after each timer if all that have begun take their usual steps. */
function lullsAhead(waits: Waits, absence: Absence): readonly LullInState[] {
  const { processes } = waits;
  const lulls: LullInState[] = [];
  const begunIn = (state: State) =>
    processes.flatMap((process) => {
      const isAbsent = absence.absentTasks.some(({ name }) => name === process.name);
      const active = isAbsent ? undefined : process.activeIn(state);
      return active ? withoutNewCalls(active) : [];
    });
  for (const process of processes) process.replayer.beginPass();
  try {
    for (let state: State | undefined = { ...absence.state }; state; ) {
      const clients = begunIn(state).map((part) => ({ fakes: part.fakes, activeIn: () => part }));
      const next = nextEventTime(clients, state) ?? Infinity;
      const { time: now } = state[HIDDEN_FIELD];
      lulls.push({ now, next, state, expiries: waits.storedTimes(state) });
      if (next === Infinity || lulls.length > MAX_PASSED) break;
      const shared: State[typeof HIDDEN_FIELD] = { ...state[HIDDEN_FIELD], time: next };
      state = nextLull(waits, { ...state, [HIDDEN_FIELD]: shared }, begunIn);
    }
  } finally {
    for (const process of processes) process.replayer.endPass();
  }
  return lulls;
}

/** Undefined if the code or a fake would exceed `maxSteps` before it. */
function nextLull(
  waits: Waits,
  start: State,
  begunIn: (state: State) => readonly ActiveProcess[],
): State | undefined {
  const { maxSteps } = waits.settings;
  for (let [state, count] = [start, 0]; count < maxSteps; count++) {
    const { time } = state[HIDDEN_FIELD];
    const due = waits.fakes.find((fake) => (fake.stateIn(state).timer?.due ?? Infinity) <= time);
    const active = begunIn(state).find(({ ready }) => ready.length > 0);
    const [ready] = active ? withoutPreemption(active) : [];
    // The timers of a fake always count against the bound, and the rest of the execution needs some too.
    if (due && timerEventsIn(due.stateIn(state)) >= maxSteps / 2) break;
    const inputs = { now: () => START + time, reversesIds: () => reversesIdsIn(start) };
    if (due) state = { ...state, ...due.afterTimer(state, inputs) };
    else if (active && ready) state = { ...state, ...waits.processOf(active).pass(active, ready) };
    else return state;
  }
  return undefined;
}
