/**
 * Replays a schedule from the place in the calendar at which it was saved. The clock only moves forward, because the data may have been
 * seeded just now. That also ages the data, so a control at today's place in the calendar shows whether the place or the age matters.
 */

import { NO_HANG } from '../../../language/model/built-in-properties.ts';
import { hasSameSteps } from '../../../search/trace/same-schedule.ts';
import { startDateOf, withoutDate } from '../../../search/trace/start-date.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { HOUR, MINUTE } from '../../tasks/time.ts';
import type { CheckSession } from '../session.ts';
import type { ScheduleSearch } from './search.ts';

/** Returns the first date after `after` that has some place in the calendar in common with `date`. */
type Recurrence = (date: number, after: number) => number;

const everyDays =
  (days: number): Recurrence =>
  (date, after) =>
    date + days * 24 * HOUR * (Math.floor((after - date) / (days * 24 * HOUR)) + 1);

const everyYear: Recurrence = (date, after) => {
  for (let year = new Date(after).getUTCFullYear(); ; year++) {
    const next = new Date(date).setUTCFullYear(year);
    if (next > after && new Date(next).getUTCDate() === new Date(date).getUTCDate()) return next;
  }
};

/** Each keeps the time of day. The second keeps the weekday too, the third also the season, and the last the day and the month instead. */
const RECURRENCES = [everyDays(1), everyDays(7), everyDays(364), everyYear];

const REAL_CLOCK =
  'The schedule was not run from its saved date, because the code reads a real clock of a server.';

interface Replay {
  readonly schedule: readonly string[];
  /** The property that the schedule is meant to decide, if that is known. Otherwise any violation counts. */
  readonly violates: string | undefined;
  readonly session: CheckSession;
  newSearch(): ScheduleSearch;
}

/** Runs a schedule at the real date with `today`, and at its own date unless that repeats it. Returns the search whose results count. */
export async function replayWithDate(today: ScheduleSearch, replay: Replay) {
  const { schedule, violates, session, newSearch } = replay;
  const { clock } = session.servers;
  const [saved, steps] = [startDateOf(schedule), withoutDate(schedule)];
  const traceOf = ({ results }: ScheduleSearch) =>
    [...results.values()].find(({ name, status }) =>
      violates === undefined ? status === 'violated' : name === violates,
    )?.trace;
  await today.replay(steps);
  const isRepeated = hasSameSteps(traceOf(today)?.schedule, steps);
  if (saved === undefined || !session.hasServers || isRepeated || isLast(today)) return today;

  const [realDate, findings] = [clock.startDate, new Map(clock.findings)];
  const replayFrom = async (startDate: number, isSilent = true) => {
    const search = newSearch();
    await session.withMode({ startDate, ...(isSilent && { isSilent }) }, () =>
      search.replay(steps),
    );
    // The warnings about time would be about a wait that the spec has not asked for.
    for (const key of clock.findings.keys()) if (!findings.has(key)) clock.findings.delete(key);
    return search;
  };
  for (const next of RECURRENCES) {
    const date = next(saved, Date.now() + MINUTE);
    const control = await replayFrom(next(realDate, date));
    if (isLast(control)) return control.stopped ? control : today;
    const dated = await replayFrom(date);
    if (clock.isContradicted) today.evidence.caveats.add(REAL_CLOCK);
    if (isLast(dated)) return dated;
    if (!isNews(traceOf(dated), traceOf(control))) continue;
    // This shows the code's own output.
    await replayFrom(date, false);
    return dated;
  }
  return today;
}

/** Nothing can be repeated after a limit, or after tasks that hang and keep their connections. */
const isLast = ({ stopped, results }: ScheduleSearch): boolean =>
  stopped !== undefined || results.has(NO_HANG);

const isNews = (trace: Trace | undefined, control: Trace | undefined): boolean =>
  trace !== undefined &&
  (trace.property.name !== control?.property.name ||
    !hasSameSteps(trace.schedule, control.schedule));
