/**
 * The tuned limits that decide what a check of async code explores. No setting changes them, and the reference repeats this table.
 * Code that leaves something out because of a limit adds its `caveat` to those of the search, and the report of a pass then mentions it.
 */

export interface AsyncLimit {
  /** What it cuts off, as a plural. */
  readonly subject: string;
  /** The sentence with its figures. */
  readonly caveat: string;
}

const limit = <Figures extends Readonly<Record<string, number>>>(
  subject: string,
  figures: Figures,
  sentence: (figures: Figures) => string,
): Figures & AsyncLimit => ({ ...figures, subject, caveat: sentence(figures) });

const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];

const count = (number: number) => number.toLocaleString('en');

function span(time: number): string {
  if (time >= HOUR) return `${time / HOUR} h`;
  return time >= MINUTE ? `${time / MINUTE} min` : `${time / SECOND} s`;
}

/** Heartbeats would make a long wait expensive, so each lasts at least `least`, and beyond that up to `most` or a number of steps. */
export type NetworkWait = AsyncLimit & Readonly<Record<'least' | 'most' | 'steps', number>>;

const networkWait = (subject: string, event: string, least: number, most: number, steps: number) =>
  limit(
    subject,
    { least, most, steps },
    () =>
      `On a network, ${event} for at most ${span(most)}, or once ${count(steps)} steps have passed, for ${span(least)}.`,
  );

export const LIMITS = {
  lateTimers: limit(
    'late starts',
    { max: 5 },
    ({ max }) =>
      `A late start can end at each of its first ${max} timers, and after those only at an expiry, a change or the last timer.`,
  ),
  passedTimers: limit(
    'late starts',
    { max: 200, moments: 8 },
    ({ max, moments }) =>
      `The first wait of an execution passes at most ${max} further timers, and ends at up to ${moments} moments among them.`,
  ),
  lateStart: limit(
    'late starts',
    { least: 30 * DAY },
    ({ least }) =>
      `A late start lasts at most until the end of the first month that ends more than ${least / DAY} days later.`,
  ),
  quietRounds: limit(
    'rounds of intervals',
    { max: 50, passed: 100_000 },
    ({ max, passed }) =>
      `An interval without a ref counts as quiet if ${max} rounds and one after a month have no effect. A wait then passes at most ${count(passed)} rounds, of which the search runs the first ${max} and the last.`,
  ),
  countedRounds: limit(
    'long waits',
    {},
    () =>
      'Once a violation or a witness has turned out to depend on skipped rounds of a quiet interval, the waits that skip rounds are left out.',
  ),
  slowTimers: limit(
    'slow calls',
    { max: 5 },
    ({ max }) => `A slow call outlasts at most ${max} timers.`,
  ),
  slowRounds: limit(
    'slow calls',
    { max: 3 },
    ({ max }) => `A call is slow only during the first ${max} rounds of an interval.`,
  ),
  packageTimers: limit(
    'waits',
    { max: 100 },
    ({ max }) => `Beside a real server, a wait outlasts at most ${max} timers of packages.`,
  ),
  changes: limit(
    'changes of behaviour',
    { max: 4 },
    ({ max }) =>
      `Bisection finds at most ${max} changes in the course of a request and ${max} in its result, and disregards a value that changes more often.`,
  ),
  allChanges: limit(
    'changes of behaviour',
    { max: 8 },
    ({ max }) =>
      `With real servers or live fakes, bisection ends once it has found ${max} changes for late starts and ${max} for slow calls.`,
  ),
  sleeps: limit(
    'changes of behaviour',
    { max: 5 },
    ({ max }) => `With snapshots, the survey follows a request through at most ${max} sleeps.`,
  ),
  dates: limit(
    'dates',
    { max: 7 },
    ({ max }) =>
      `At most ${max} dates with different behaviours are tried, and a value that takes more forms is disregarded.`,
  ),
  pause: limit('pauses', { max: HOUR }, ({ max }) => `A pause lasts at most ${span(max)}.`),
  shortTimers: limit(
    'races of short timers',
    { max: 20 },
    ({ max }) =>
      `Beside a real server, only the first ${max} immediates and short timers of a task race with other steps.`,
  ),
  deadSessions: limit(
    'dead sessions',
    { withLocks: 4, withoutLocks: 25 },
    ({ withLocks, withoutLocks }) =>
      `A session that outlives its client ends once the code has repeated a step ${withoutLocks} times, or ${withLocks} times if the session holds locks.`,
  ),
  variedRounds: limit(
    'variations of loops',
    { max: 10 },
    ({ max }) =>
      `In an endless loop, random numbers and the late responses to a lone call are varied only in the first ${max} rounds.`,
  ),
  draws: limit(
    'extreme random numbers',
    { max: 4 },
    ({ max }) =>
      `If a step draws more than ${max} random numbers, only the first and the last can be extreme.`,
  ),

  idle: networkWait('waits', 'the next request usually waits', 10 * SECOND, 30 * SECOND, 200),
  delay: networkWait('delays', 'a delay lasts', 30 * SECOND, 10 * MINUTE, 200),
  stall: networkWait(
    'faults',
    'a partition or a pause usually lasts',
    10 * SECOND,
    10 * MINUTE,
    200,
  ),
  longStall: networkWait(
    'faults',
    'one partition or pause that begins while the nodes are idle can last',
    10 * SECOND,
    10 * MINUTE,
    10_000,
  ),
  stallMoments: limit(
    'requests during faults',
    { max: 20, percent: 10 },
    ({ max, percent }) =>
      `On a network, a request may begin at the first ${max} moments of each wait in a partition or a pause, and then at each one that is ${percent} % later than the last.`,
  ),
  unfinishedRequest: networkWait(
    'waits',
    'an unfinished request is awaited',
    10 * MINUTE,
    24 * HOUR,
    2000,
  ),
  datesOnNetwork: limit(
    'dates',
    { least: 14, steps: 10_000 },
    ({ least, steps }) =>
      `On a network, the sample of dates ends after ${count(steps)} steps and messages, but not before the first ${least} dates, which include every weekday.`,
  ),
  surveyedRequest: limit(
    'changes of behaviour',
    { steps: 200 },
    ({ steps }) =>
      `On a network, bisection waits for the timers of a request for at most ${steps} steps.`,
  ),
  lateRequest: limit(
    'late requests',
    { steps: 50_000 },
    ({ steps }) =>
      `On a network, a request waits for a change or a date for at most ${count(steps)} steps. To test a longer lifetime, shorten it or lengthen the heartbeats.`,
  ),
  repeatedLateRequest: limit(
    'late requests',
    { steps: 1000 },
    ({ steps }) =>
      `On a network, a wait of more than ${count(steps)} steps is tried after only one of the schedules that reach the same time with the same requests left.`,
  ),
  settle: limit(
    'timers',
    { least: 30 * SECOND, most: 30 * SECOND, steps: 0 },
    ({ most }) =>
      `On a network without settle, an execution ends ${span(most)} after its last request, delay or fault.`,
  ),
  recovery: limit(
    'recoveries',
    { max: 10 * MINUTE },
    ({ max }) => `On a network, the nodes get another ${span(max)} to satisfy a failed atEnd.`,
  ),
  freeHops: limit(
    'exchanges without latency',
    { max: 50, latency: 10 },
    ({ max, latency }) =>
      `On a network, only ${max} hops in a row take no time, and each further one takes ${latency} ms.`,
  ),
  equalHops: limit(
    'endless exchanges',
    { max: 1000, latency: SECOND },
    ({ max, latency }) =>
      `On a network, once ${count(max)} hops in a row have only repeated messages and changed no field, each further one takes up to ${span(latency)} while a request is unfinished or an atEnd has failed.`,
  ),
  sharedTurns: limit(
    'orders of arrivals',
    { steps: 200 },
    ({ steps }) =>
      `On a network, two arrivals share a turn of the event loop only within ${steps} steps of a request, a fault or a deviation.`,
  ),
} satisfies Record<string, AsyncLimit>;
