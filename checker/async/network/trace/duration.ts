import { HOUR } from '../../tasks/time.ts';

/** A virtual time for people: `250 ms`, `1.5 s`, `10.5 min`, `24 h`, `59 days`. */
export function durationText(milliseconds: number): string {
  const inUnits = (size: number) => Number((milliseconds / size).toFixed(1));
  if (milliseconds < 1000) return `${Math.round(milliseconds)} ms`;
  if (milliseconds < 120_000) return `${inUnits(1000)} s`;
  if (milliseconds < 3 * HOUR) return `${inUnits(60_000)} min`;
  return milliseconds < 72 * HOUR ? `${inUnits(HOUR)} h` : `${inUnits(24 * HOUR)} days`;
}
