/**
 * The moments at which a wait can end. Code cannot tell two times apart unless something that it depends on happens between them, so a few
 * moments stand for all others: timers, stored expiries, the changes that bisection finds, the dates that matter, and the limit of the wait.
 */

import { LIMITS } from '../../language/spec/async-limits.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { HOUR, MINUTE } from './time.ts';

/** The virtual times that bear on a wait. */
export interface Outlook {
  readonly now: number;
  /** No wait ends later. */
  readonly limit: number;
  /** When the timers are due at which a wait may end. */
  readonly timers?: readonly number[];
  /** When stored data may expire. */
  readonly expiries?: readonly number[];
  /** The results of `changesOfCourse`. */
  readonly changes?: readonly number[];
}

export interface WaitEnd {
  readonly kind: 'timer' | 'expiry' | 'change' | 'date' | 'limit';
  readonly time: number;
}

/** The moments at which a wait can end, earliest first. The limit exposes any single lifetime below it, however the code stores that. */
export function momentsIn(outlook: Outlook): readonly WaitEnd[] {
  const { now, limit, timers = [], expiries = [], changes = [] } = outlook;
  const at = (kind: WaitEnd['kind'], times: readonly number[]) =>
    times.map((time): WaitEnd => ({ kind, time }));
  const afterExpiries = expiries.flatMap((end) => (end > now ? end + 1 : []));
  return [
    ...at('timer', timers),
    ...at('limit', [limit]),
    ...at('expiry', afterExpiries),
    ...at('change', changes),
  ]
    .filter(({ time }) => time > now && time <= limit)
    .sort((a, b) => a.time - b.time)
    .filter(({ time }, index, all) => time !== all[index - 1]?.time);
}

/**
 * The limit of a late start: the last millisecond of the first month that ends more than 30 days later. That outlasts ordinary sessions
 * and idempotency keys, and whatever time passes next begins another second, hour, day and month.
 * @param origin the date at the virtual time 0
 */
export function endOfMonthAfter(now: number, origin: number): number {
  const date = new Date(origin + now + LIMITS.lateStart.least + 1);
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1) - 1 - origin;
}

/** A phase is a position in this cycle of four weeks. It has the same weekday and time of day whenever a check runs. */
export const CYCLE = 28 * 24 * HOUR;

/** These cover every minute of an hour, hour of a day and day of the cycle. Each is in the middle of its minute, because servers drift. */
export const PHASES = Array.from({ length: 60 }, (_, index) => (671 * index + 0.5) * MINUTE);

/** The next virtual time with a phase. @param origin the date at the virtual time 0 */
export const timeOfPhase = (phase: number, now: number, origin: number): number =>
  now + CYCLE - ((origin + now - phase) % CYCLE);

/** Times in the years around the virtual clock have 13 digits. A number that only looks like one adds a wait that is also possible. */
const TIMESTAMP = /(?<!\d)\d{13}(?!\d)/g;

/** The virtual times in serialised data. @param origin the date at the virtual time 0 */
export const storedTimesIn = (text: string, origin: number): readonly number[] =>
  Array.from(text.matchAll(TIMESTAMP), ([digits]) => Number(digits) - origin);

/** A UUID, which may contain the time or come from a server, a date in ISO format, or the seconds or milliseconds since 1970. */
const VOLATILE = /[\da-f]{8}-[\da-f-]{27}|\d{4}-\d\d-\d\d[T ][\d:.]*|\d{10,}(\.\d+)?/g;

/** Serialised data without the values that differ whenever time has passed. */
export const withoutTimes = (text: string): string => text.replaceAll(VOLATILE, '');

/** The same without any long number, such as a day or an abbreviated timestamp. */
export const withoutNumbers = (text: string): string =>
  withoutTimes(text).replaceAll(/[\d:.-]{4,}/g, '');

/** The behaviour of a task or a request that continues at some time and runs alone. */
export interface Course {
  /** Its calls and timers, without any values. */
  readonly calls: string;
  /** The values that it sends, receives and stores. */
  readonly data: string;
}

/** A task or a request that begins late is followed for this many steps. */
export const COURSE_LENGTH = 8;

/** At most this many changes of one course are looked for. */
const MAX_CHANGES = 4;

/** Each weekday may have a course of its own. */
const MAX_DATES = 7;

/** Just above the lifetimes that people choose. If both ends of a wait have the same course, a window between them may begin at one. */
export const ROUND_LENGTHS = [
  ...[1, 5, 10, 30].map((seconds) => 1000 * seconds),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => MINUTE * minutes),
  ...[1, 2, 6, 12, 24, 48, 7 * 24, 14 * 24].map((hours) => HOUR * hours),
].map((length) => length + 1000);

const inDetail = ({ calls, data }: Course): string => calls + withoutTimes(data);
const inOutline = ({ calls, data }: Course): string => calls + withoutNumbers(data);
const byCalls = ({ calls }: Course): string => calls;

/**
 * One phase for each course, or none if the date makes no difference. Data that keeps changing is disregarded.
 * @param courses those of the code if it begins at each of `PHASES`
 */
export function phasesThatMatter(courses: readonly Course[]): readonly number[] {
  const distinct = (keyOf: (course: Course) => string) =>
    uniqueBy([...courses.entries()], ([, course]) => keyOf(course));
  const few = [inDetail, inOutline].map(distinct).find(({ length }) => length <= MAX_DATES);
  const chosen = (few ?? distinct(byCalls)).slice(0, MAX_DATES);
  return chosen.length > 1 ? chosen.flatMap(([index]) => PHASES[index] ?? []) : [];
}

/** The times to bisect. */
export interface Span {
  readonly now: number;
  readonly last: number;
  /** The precision in milliseconds. Default: 1. */
  readonly grain?: number;
  /** The changes of other courses, which are tried first. */
  readonly likely?: readonly number[];
  /** Whether to look for a window although both ends agree. That is too slow to do at every point of a search. */
  readonly isSampled?: boolean;
}

type Bisection = Generator<number, readonly number[], Course>;

/**
 * Finds the ends of lifetimes that are stored in no recognisable form, as in `Date.now() - since > 60_000`. It yields times, receives the
 * course at each, and returns the first time after each change. Data that keeps changing, such as a measured duration, is disregarded.
 */
export function* changesOfCourse(span: Span): Bisection {
  if (span.last <= span.now) return [];
  const changes = yield* bisect(span, inDetail);
  if (changes.length <= MAX_CHANGES) return changes;
  return (yield* bisect(span, byCalls)).slice(0, MAX_CHANGES);
}

function* bisect(span: Span, keyOf: (course: Course) => string): Bisection {
  const { now, last, grain = 1, likely = [] } = span;
  const changes: number[] = [];
  const final = keyOf(yield last);
  for (let low = now; low < last && changes.length <= MAX_CHANGES; ) {
    const course = keyOf(yield low);
    const isSame = (other: Course) => keyOf(other) === course;
    let high = course === final ? yield* windowIn(span, low, isSame) : last;
    if (high === Infinity) break;
    const guesses = [...likely.flatMap((time) => [time - grain, time]), low + grain];
    while (high - low > grain) {
      const middle = low + Math.ceil((high - low) / 2 / grain) * grain;
      const time = guesses.find((guess) => guess > low && guess < high) ?? middle;
      if (isSame(yield time)) low = time;
      else high = time;
    }
    changes.push(high);
    low = high;
  }
  return changes;
}

/** A time with another course, although both ends of a whole span agree; Infinity if none is found. */
function* windowIn(
  { now, last, isSampled }: Span,
  low: number,
  isSame: (course: Course) => boolean,
): Generator<number, number, Course> {
  for (const length of isSampled && low === now ? ROUND_LENGTHS : [])
    if (now + length < last && !isSame(yield now + length)) return now + length;
  return Infinity;
}
