/** Finds two responses on one connection to a snapshotted fake, which the task can receive in one tick. */

import { SAME_TICK } from '../../tasks/same-tick.ts';
import { type ActiveProcess, connectionIn, type ReadyEvent, readyEvents } from './ready-events.ts';
import type { TaskLog } from './task-state.ts';

/** The process with the first response in its log, and the event that delivers both; undefined if no second response can follow. */
export function sameTickPair(
  active: ActiveProcess,
  first: ReadyEvent,
): readonly [ActiveProcess, ReadyEvent] | undefined {
  const { state, log, snapshot } = active;
  const [id, outcome] = first.event;
  if (snapshot.requests.size < 2 || !outcome || !isResponse(first)) return undefined;
  const connection = connectionIn(active, snapshot.requests.get(Number(id))!);
  if (connection === undefined) return undefined;
  const requests = new Map(
    [...snapshot.requests].filter(
      ([other, request]) => other !== id && connectionIn(active, request) === connection,
    ),
  );
  if (requests.size === 0) return undefined;
  const delayed = log.delayed?.filter(({ event }) => event[0] !== id) ?? [];
  const next: TaskLog = {
    ...log,
    delayed,
    events: [...log.events, [id, { ...outcome, withNext: true }]],
  };
  const hasWritten = Object.keys(first.effect ?? {}).length > 0;
  const second = readyEvents(
    hasWritten ? { ...active, state: { ...state, ...first.effect } } : active,
    { ...next, delayed: delayed.filter(({ event }) => requests.has(Number(event[0]))) },
    { ...snapshot, requests },
  ).find(isResponse);
  if (second === undefined) return undefined;
  const describe = () => `${first.describe()} and ${second.describe()}${SAME_TICK}`;
  const effect = { ...first.effect, ...second.effect };
  return [
    { ...active, log: next },
    { ...second, describe, effect, reads: first.reads && second.reads },
  ];
}

const isResponse = ({ event: [, outcome], isQueued }: ReadyEvent): boolean =>
  !isQueued && outcome !== undefined && outcome !== null && !('waiting' in outcome);
