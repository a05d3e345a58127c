/**
 * The moments at which a wait can end. Code cannot tell two times apart unless something that it depends on happens between them, so a few
 * moments stand for all others: timers, stored expiries, the changes that bisection finds, the dates that matter, and the limit of the wait.
 */

import { addCount } from '../../language/collections.ts';
import { type AsyncLimit, LIMITS } from '../../language/spec/async-limits.ts';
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

/** The behaviour of a task or a request that continues at some time, and runs before all others until it ends. */
export interface Course {
  /** Its calls and timers until it first has to wait, without any values. */
  readonly calls: string;
  /** The values that it sends, receives and stores until then. */
  readonly data: readonly string[];
  /** Its later steps, its result and the data that it leaves. They are compared separately, because each sleep would repeat a change. */
  readonly ending: readonly string[];
}

/** Just above the lifetimes that people choose. If both ends of a wait have the same course, a window between them may begin at one. */
export const ROUND_LENGTHS = [
  ...[1, 5, 10, 30].map((seconds) => 1000 * seconds),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => MINUTE * minutes),
  ...[1, 2, 6, 12, 24, 48, 7 * 24, 14 * 24].map((hours) => HOUR * hours),
].map((length) => length + 1000);

/** Separates the values in serialised data. A quoted string is one value. */
const TOKEN = /("[^"\\]*(?:\\.[^"\\]*)*"|[\s,:{}[\]()]+)/;

/** The values in some texts, by their places. A value whose length varies moves only the others in its own text. */
const valuesIn = (texts: readonly string[]): ReadonlyMap<string, string> =>
  new Map(
    texts.flatMap((text, index) =>
      withoutTimes(text)
        .split(TOKEN)
        .map((value, at) => [`${index} ${at}`, value] as const),
    ),
  );

/** The texts without their times, and without the values at some places. */
function textWithout(ignored: ReadonlySet<string>, texts: readonly string[]): string {
  if (ignored.size === 0) return withoutTimes(String(texts));
  return String(
    [...valuesIn(texts)].flatMap(([place, value]) => (ignored.has(place) ? [] : value)),
  );
}

/** The places at which a series of samples has more than `max` different values. */
function variedPlaces(samples: readonly (readonly string[])[], max: number): readonly string[] {
  const entries = samples.flatMap((texts) => [...valuesIn(texts)]);
  const counts = new Map<string, number>();
  for (const [place] of uniqueBy(entries, String)) addCount(counts, place);
  return [...counts].flatMap(([place, count]) => (count > max ? place : []));
}

/**
 * One phase for each course, or none if the date makes no difference. Values that keep changing are disregarded.
 * @param courses those of the code if it begins at each of `PHASES`
 */
export function phasesThatMatter(
  courses: readonly Course[],
  onLimit: (limit: AsyncLimit) => void,
): readonly number[] {
  const { max } = LIMITS.dates;
  const samples = courses.map(({ data, ending }) => [...ending, ...data]);
  const distinct = (textOf: (texts: readonly string[]) => string) =>
    uniqueBy([...samples.entries()], ([index, texts]) => courses[index]?.calls + textOf(texts));
  let chosen = distinct((texts) => withoutTimes(String(texts)));
  if (chosen.length > max) chosen = distinct((texts) => withoutNumbers(String(texts)));
  if (chosen.length > max) {
    onLimit(LIMITS.dates);
    const ignored = new Set(variedPlaces(samples, max));
    chosen = distinct((texts) => textWithout(ignored, texts));
  }
  if (chosen.length > max) chosen = distinct(() => '').slice(0, max);
  return chosen.length > 1 ? chosen.flatMap(([index]) => PHASES[index] ?? []) : [];
}

/** The times to bisect. */
export interface Span {
  readonly now: number;
  readonly last: number;
  /** The precision in milliseconds. Default: 1. */
  readonly grain?: number;
  /** The changes of other courses, which are tried first. Bisection adds all that it finds, even those that it then disregards. */
  readonly likely?: Set<number>;
  /** Whether to look for windows at the round lengths. That is too slow to do at every point of a search. */
  readonly isSampled?: boolean;
}

type Probing<Result> = Generator<number, Result, Course>;

/**
 * Finds the ends of lifetimes that are stored in no recognisable form, as in `Date.now() - since > 60_000`. It yields times, each only once,
 * receives the course at each, and returns the first time after each change.
 */
export function* changesOfCourse(
  span: Span,
  onLimit: (limit: AsyncLimit) => void,
): Probing<readonly number[]> {
  if (span.last <= span.now) return [];
  const bisection = new Bisection(span, onLimit);
  const ofCourse = yield* bisection.changesIn(({ calls, data }) => [calls, data]);
  const ofEnding = yield* bisection.changesIn(({ ending }) => ['', ending]);
  return [...new Set([...ofCourse, ...ofEnding])];
}

class Bisection {
  readonly #span: Span;
  readonly #onLimit: (limit: AsyncLimit) => void;
  readonly #courses = new Map<number, Course>();
  readonly #likely: Set<number>;
  /** The times at which each comparison looks for a difference. */
  readonly #samples: Set<number>;

  constructor(span: Span, onLimit: (limit: AsyncLimit) => void) {
    const { now, last, isSampled, likely = new Set() } = span;
    const rounds = isSampled ? ROUND_LENGTHS.map((length) => now + length) : [];
    this.#span = span;
    this.#onLimit = onLimit;
    this.#likely = likely;
    this.#samples = new Set([...rounds.filter((time) => time < last), last]);
  }

  /** The changes in one part of the course. A value that keeps changing, such as a measured duration, is disregarded, but not its neighbours. */
  *changesIn(
    partOf: (course: Course) => readonly [calls: string, data: readonly string[]],
  ): Probing<readonly number[]> {
    const { max } = LIMITS.changes;
    const ignored = new Set<string>();
    for (;;) {
      const changes = yield* this.#bisect((course) => {
        const [calls, data] = partOf(course);
        return calls + textWithout(ignored, data);
      });
      if (changes.length <= max) return changes;
      this.#onLimit(LIMITS.changes);
      const samples: (readonly string[])[] = [];
      for (const time of [this.#span.now, ...changes])
        samples.push(partOf(yield* this.#courseAt(time))[1]);
      const restless = restlessPlaces(samples).filter((place) => !ignored.has(place));
      for (const place of restless) ignored.add(place);
      if (restless.length > 0) continue;
      const ofCalls = yield* this.#bisect((course) => partOf(course)[0]);
      return [...changes.slice(0, max), ...ofCalls.slice(0, max)];
    }
  }

  /** It ends with the first change beyond the limit. */
  *#bisect(keyOf: (course: Course) => string): Probing<readonly number[]> {
    const changes: number[] = [];
    let low = this.#span.now;
    let key = keyOf(yield* this.#courseAt(low));
    for (const high of [...this.#samples].sort((a, b) => a - b)) {
      const final = keyOf(yield* this.#courseAt(high));
      while (key !== final) {
        low = yield* this.#changeBetween(low, high, (course) => keyOf(course) === key);
        this.#likely.add(low);
        this.#samples.add(low);
        if (changes.push(low) > LIMITS.changes.max) return changes;
        key = keyOf(yield* this.#courseAt(low));
      }
      low = high;
    }
    return changes;
  }

  *#changeBetween(from: number, to: number, isSame: (course: Course) => boolean): Probing<number> {
    const { grain = 1 } = this.#span;
    const likely = [...this.#likely].flatMap((time) => [time - grain, time]).sort((a, b) => a - b);
    let [low, high] = [from, to];
    while (high - low > grain) {
      const guesses = likely.filter((guess) => guess > low && guess < high);
      // A value that keeps changing does so at once.
      const step = low === from && high === to ? 1 : Math.ceil((high - low) / 2 / grain);
      const time = guesses[guesses.length >> 1] ?? low + step * grain;
      if (isSame(yield* this.#courseAt(time))) low = time;
      else high = time;
    }
    return high;
  }

  *#courseAt(time: number): Probing<Course> {
    const course = this.#courses.get(time) ?? (yield time);
    this.#courses.set(time, course);
    return course;
  }
}

/** The places whose values differ between most neighbours in a series of samples. */
function restlessPlaces(samples: readonly (readonly string[])[]): readonly string[] {
  const series = samples.map(valuesIn);
  const places = new Set(series.flatMap((values) => [...values.keys()]));
  const changesAt = (place: string) =>
    series.slice(1).filter((values, index) => values.get(place) !== series[index]?.get(place));
  return [...places].filter((place) => changesAt(place).length >= series.length / 2);
}
