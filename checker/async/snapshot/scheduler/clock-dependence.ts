/** Detects tasks whose behaviour depends on how long requests take, for the warning `clock-stands-still`. */

import { ModelError } from '../../../language/errors.ts';
import { TIMING_BUDGETS } from '../../../language/spec/timing-budgets.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { ORDINARY_LATENCY } from '../../tasks/time.ts';
import { formatValue } from '../../tasks/values/format-value.ts';
import type { CallOutcome, ProcessSnapshot } from '../replay/event-log.ts';
import { withoutPreemption } from './preemption.ts';
import type { Process } from './process-steps.ts';
import { type ActiveProcess, effectOf } from './ready-events.ts';

/**
 * Whether a process would behave differently if it were a second later. The clock stands still during requests, so the search misses such
 * behaviour. A timestamp that is only stored or returned makes no difference.
 */
export function dependsOnDelay(process: Process, active: ActiveProcess): boolean {
  // A wait may end just before any deadline. Asking in this order keeps the read set of code without a clock small.
  if (process.usesClock && hasWaited(active)) return false;
  try {
    return changesEffects(process, active) || changesControlFlow(process, active);
  } catch (error) {
    // The later process does something that Holds rejects, or no longer fits its log.
    if (error instanceof ModelError) return true;
    throw error;
  }
}

const hasWaited = ({ state }: ActiveProcess): boolean =>
  TIMING_BUDGETS.some((budget) => state[HIDDEN_FIELD][budget]);

const delayed = (active: ActiveProcess): ActiveProcess => ({
  ...active,
  time: () => active.time() + ORDINARY_LATENCY,
});

/** Whether a pending request would have another effect if the whole process had run later, as with a key that contains the time. */
function changesEffects(process: Process, active: ActiveProcess): boolean {
  const { log, snapshot, fakes } = active;
  const { requests } = snapshot.hasReadDate
    ? process.snapshotAfter({
        ...log,
        began: (log.began ?? 0) + ORDINARY_LATENCY,
        events: log.events.map(([source, outcome = null, time]) =>
          time === undefined ? [source, outcome] : [source, outcome, time + ORDINARY_LATENCY],
        ),
      })
    : snapshot;
  return active.ready.some(({ event: [source], effect }) => {
    const id = Number(source);
    const [request, delayedRequest] = [snapshot.requests.get(id), requests.get(id)];
    if (effect === undefined || request === undefined || request.waiting) return false;
    if (!snapshot.hasReadDate && !fakes.get(request.fake)?.hasReadDate) return false;
    const now = effectOf(active, id, request);
    const then = delayedRequest && effectOf(delayed(active), id, delayedRequest);
    return (
      now?.isRead !== then?.isRead ||
      formatWithoutTimestamps(now?.outcome) !== formatWithoutTimestamps(then?.outcome)
    );
  });
}

/** Whether the code would take another branch if its next event came later, as after a deadline. */
function changesControlFlow(process: Process, active: ActiveProcess): boolean {
  if (!process.readsClock) return false;
  return [...withoutPreemption(active)].some(({ event }) => {
    // When a request begins is a matter of the budget `lateStart`.
    if (typeof event[0] === 'string') return false;
    const { snapshot } = process.after(active, event);
    if (!snapshot.hasReadDate || !snapshot.hasReadClock) return false;
    const later = process.after(delayed(active), event).snapshot;
    return describeControlFlow(snapshot) !== describeControlFlow(later);
  });
}

const describeControlFlow = ({ requests, ended }: ProcessSnapshot): string =>
  String([
    ...Array.from(requests.values(), ({ fake, method }) => `${fake}.${method}`),
    ...Array.from(ended.values(), formatWithoutTimestamps),
  ]);

/** A date in ISO format, the seconds or milliseconds since 1970, or a UUID of version 7, which begins with the time. */
const TIMESTAMP = /\d{4}-\d\d-\d\dT[\d:.]*|\d{10,}|[\da-f]{8}-[\da-f]{4}-7[\da-f-]{21}/g;

const formatWithoutTimestamps = (outcome: CallOutcome | undefined): string =>
  formatValue(outcome).replaceAll(TIMESTAMP, '');
