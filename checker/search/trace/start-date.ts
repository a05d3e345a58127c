/**
 * Beside a real server, the clock begins at the real date. A schedule that has read the clock therefore ends with that date. It is an entry
 * of the schedule, and no field of the trace, because users copy schedules into their tests.
 */

const ENTRY = /^date:(\d{4}-\d\d-\d\dT[\d:.]+Z)$/;

/** A trace has this format if its schedule has a date, or its steps have times. */
export const DATED_FORMAT = 'holds-trace/4';

export const dateEntry = (date: number): string => `date:${new Date(date).toISOString()}`;

/** NaN for any other entry. */
const dateIn = (key: string): number => Date.parse(ENTRY.exec(key)?.[1] ?? '');

export const startDateOf = (schedule: readonly string[]): number | undefined =>
  schedule.map(dateIn).find(Number.isFinite);

export const withoutDate = (schedule: readonly string[]): readonly string[] =>
  schedule.filter((key) => Number.isNaN(dateIn(key)));
