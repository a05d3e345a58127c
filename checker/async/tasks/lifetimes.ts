/**
 * Finds the lifetimes that code keeps as plain numbers, as in `Date.now() > expiresAt`. An executor lets a request begin at different times,
 * and describes its course: its calls without their values, which may contain the time.
 */

import { type Lull, MONTH } from './late-starts.ts';

/** A request is followed for this many steps. */
export const COURSE_LENGTH = 8;

/** At most this many changes of one request's course are looked for. */
const MAX_CHANGES = 4;

/**
 * Bisects a lull. It yields times, receives the course of a request that begins then, and returns the moments on both sides of each change.
 * @param likely such moments of other requests, which are tried first
 */
export function* changesOfCourse(
  { now, next }: Pick<Lull, 'now' | 'next'>,
  likely: readonly number[] = [],
): Generator<number, readonly number[], string> {
  const last = Math.min(next - 1, now + MONTH);
  if (last <= now) return [];
  const changes: number[] = [];
  const final = yield last;
  for (let low = now; changes.length < 2 * MAX_CHANGES; ) {
    const course = low === last ? final : yield low;
    if (course === final) break;
    let high = last;
    while (high - low > 1) {
      const time = likely.find((one) => one > low && one < high) ?? Math.floor((low + high) / 2);
      if ((yield time) === course) low = time;
      else high = time;
    }
    changes.push(low, high);
    low = high;
  }
  return changes;
}
