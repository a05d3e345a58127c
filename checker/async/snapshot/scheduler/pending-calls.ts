import type { PendingCall, TimerNotes } from '../../../language/model/instance.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { callName } from '../../tasks/status.ts';
import { pendingText } from '../../tasks/step-text.ts';
import { isTimeout } from '../../tasks/timeouts.ts';
import type { Process } from './process-steps.ts';
import type { State } from './state.ts';
import { requestText } from './step-text.ts';

/** The calls to fakes that have not returned in a state. A task without any step has none, because it may as well not have begun. */
export function pendingCallsOf(process: Process, state: State): readonly PendingCall[] {
  const replayed = process.replayedIn(state);
  if (replayed === undefined) return [];
  const { events, delayed = [] } = replayed.log;
  if (events.length + delayed.length === 0) return [];
  return Array.from(replayed.snapshot.requests, ([id, request]) => {
    const hasArrived = Boolean(request.waiting) || delayed.some(({ event }) => event[0] === id);
    return {
      task: process.name,
      text: pendingText(request.call, requestText(request), hasArrived),
    };
  });
}

export function timerNotesOf(process: Process, state: State): TimerNotes {
  const task = process.taskIn(state);
  const { log, snapshot } = process.replayedIn(state) ?? {};
  const before = log && process.snapshotAfter({ ...log, events: log.events.slice(0, -1) });
  const hasJustFired = before?.timers.has(Number(log?.events.at(-1)?.[0])) === true;
  const waiting = Array.from(snapshot?.requests.values() ?? [], ({ call }) => call);
  const timedOut = Object.keys(task[HIDDEN_FIELD]?.failures ?? {}).filter((call) => {
    const failure = process.failureOf(task, call);
    return failure && isTimeout(failure, hasJustFired && waiting.includes(call));
  });
  return {
    hasInterval: [...(snapshot?.timers.values() ?? [])].some(({ kind }) => kind === 'interval'),
    timedOut: timedOut.map((call) => callName(process.name, call)),
  };
}
