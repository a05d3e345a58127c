/**
 * Advances the virtual clock of async code with snapshotted fakes. Time passes only when every task waits, and then to the earliest moment
 * at which one can continue.
 */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import type { FakeRequest } from '../replay/event-log.ts';
import { type ActiveProcess, type Caller, effectOf } from './ready-events.ts';
import { orphansIn, type State } from './state.ts';

/** The part of a process that the clock reads. */
interface ClockClient extends Pick<Caller, 'fakes'> {
  activeIn(state: State): ActiveProcess | undefined;
}

/** When a timer or a blocked request lets a waiting process continue; Infinity if neither does. */
export const nextWakeOf = (active: ActiveProcess): number =>
  Math.min(
    ...Array.from(active.snapshot.timers.values(), ({ due }) => due),
    ...Array.from(active.snapshot.requests, ([id, request]) => wakeTime(active, id, request)),
  );

/**
 * The time to which the clock moves if every process is waiting, or Infinity if they wait forever. It is undefined if a process can
 * continue now or may be waiting for the commit of a crashed one, because requests take no time.
 */
export function nextEventTime(processes: readonly ClockClient[], state: State): number | undefined {
  const blockedProcesses: ActiveProcess[] = [];
  for (const process of processes) {
    const active = process.activeIn(state);
    // Returning early keeps the read set small.
    if (active !== undefined && active.ready.length > 0) return undefined;
    if (active !== undefined) blockedProcesses.push(active);
  }
  const isAnyBlocked = blockedProcesses.some(({ snapshot }) => snapshot.requests.size > 0);
  if (isAnyBlocked && orphansIn(state).some(({ holdsLocks }) => holdsLocks)) return undefined;
  const deadlines = [...(processes[0]?.fakes.values() ?? [])].flatMap((fake) => {
    const { timer } = fake.stateIn(state);
    return timer && (blockedProcesses.length > 0 || timer.outlivesTasks) ? timer.due : [];
  });
  const next = Math.min(...blockedProcesses.map(nextWakeOf), ...deadlines);
  // The timer of a fake may be overdue, as after a pause.
  return deadlines.length === 0 ? next : Math.max(next, state[HIDDEN_FIELD].time);
}

/** How far into the future Holds looks for the end of a wait: a little over a year, in milliseconds. */
const LONGEST_WAIT = 2 ** 35;

/** The time at which a blocked request can continue if nothing else changes, as after a visibility timeout; Infinity if there is none. */
function wakeTime(caller: Caller, id: number, request: FakeRequest): number {
  let readsClock = false;
  const isBlockedAfter = (wait: number) => {
    const time = () => {
      readsClock = true;
      return caller.time() + wait;
    };
    return effectOf({ ...caller, time }, id, request) === undefined;
  };
  if (!isBlockedAfter(0) || !readsClock) return Infinity;
  let upperBound = 1;
  for (; isBlockedAfter(upperBound); upperBound *= 2)
    if (upperBound >= LONGEST_WAIT) return Infinity;
  for (let step = upperBound / 4; step >= 1; step /= 2)
    if (!isBlockedAfter(upperBound - step)) upperBound -= step;
  return caller.time() + upperBound;
}
