/**
 * Advances the virtual clock of async code with snapshotted fakes. Time passes only when every task waits, and then to the earliest moment
 * at which one can continue.
 */

import { HIDDEN_FIELD } from '../../../language/values/shape.ts';
import type { FakeRequest } from '../replay/event-log.ts';
import { type Caller, effectOf, type LiveProcess } from './ready-events.ts';
import type { State } from './state.ts';

/** The part of a process that the clock reads. */
interface Clocked extends Pick<Caller, 'fakes'> {
  liveIn(state: State): LiveProcess | undefined;
}

/** When a timer or a blocked request lets a waiting process continue; Infinity if neither does. */
export const nextWakeOf = (live: LiveProcess): number =>
  Math.min(
    ...Array.from(live.snapshot.timers.values(), ({ due }) => due),
    ...Array.from(live.snapshot.requests, ([id, request]) => wakeTime(live, id, request)),
  );

/**
 * The time to which the clock moves if every process is waiting, or Infinity if they wait forever. It is undefined if a process can
 * continue now, because requests take no time.
 */
export function nextEventTime(all: readonly Clocked[], state: State): number | undefined {
  const waiting: LiveProcess[] = [];
  for (const actor of all) {
    const live = actor.liveIn(state);
    // Returning early keeps the read set small.
    if (live !== undefined && live.ready.length > 0) return undefined;
    if (live !== undefined) waiting.push(live);
  }
  const dues = [...(all[0]?.fakes.values() ?? [])].flatMap((fake) => {
    const { timer } = fake.stateIn(state);
    return timer && (waiting.length > 0 || timer.outlivesTasks) ? timer.due : [];
  });
  const next = Math.min(...waiting.map(nextWakeOf), ...dues);
  // The timer of a fake may be overdue, as after a pause.
  return dues.length === 0 ? next : Math.max(next, state[HIDDEN_FIELD].time);
}

/** How far ahead Holds looks for the end of a wait: a little over a year, in milliseconds. */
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
  let enough = 1;
  for (; isBlockedAfter(enough); enough *= 2) if (enough >= LONGEST_WAIT) return Infinity;
  for (let step = enough / 4; step >= 1; step /= 2)
    if (!isBlockedAfter(enough - step)) enough -= step;
  return caller.time() + enough;
}
