import type { PendingCall } from '../../../language/model/instance.ts';
import { pendingText } from '../../tasks/step-text.ts';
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
