/**
 * The rule for time, which both executors share. Time may pass before any reading of the clock. If nothing is under way, that spends
 * `lateStart`. If a call or its response is, it spends `slowCall`, and lasts at most `longestCall`. Timers fire on time, except in a `pause`.
 *
 * No wait skips a timer, so one unit of a budget may last for several waits. The exception is a quiet interval: one without a ref, whose
 * rounds make no call, start no timer, draw no random number and change nothing that properties see. It keeps no execution alive, and each
 * wait is also tried as if it were not there. The search skips most rounds in such a wait, so its finds are confirmed with all of them.
 */

import { type AsyncLimit, LIMITS } from '../../language/spec/async-limits.ts';
import type { WaitKind } from '../../search/trace/wait-names.ts';
import type { PendingTimer } from '../runtime/virtual-timers.ts';
import {
  endOfMonthAfter,
  momentsIn,
  type Outlook,
  type Span,
  timeOfPhase,
  type WaitEnd,
} from './moments.ts';
import { LATENCY } from './time.ts';

export interface PossibleWait<Unit> {
  readonly kind: WaitKind;
  readonly time: number;
  /** Whether it spends another unit of the budget. */
  readonly isCharged: boolean;
  /** The unit that the next wait may continue. */
  readonly unit: Unit | undefined;
}

/** The part of a budget that is left. */
export interface Allowance<Unit> {
  /** How many units are left. */
  readonly left: number;
  /** The unit that the previous wait has left. */
  readonly unit: Unit | undefined;
  /** Is told of each limit that leaves a wait out. */
  onLimit(limit: AsyncLimit): void;
}

/** The moments that depend on the data of an execution. */
export interface Lifetimes extends Pick<Outlook, 'expiries' | 'changes'> {
  /** The result of `phasesThatMatter`, for a late start. */
  readonly phases?: readonly number[];
  /** The ends of the waits in a trace that is replayed. They need not be among those that a search would try. */
  readonly saved?: readonly number[];
}

const savedMoments = ({ saved = [] }: Lifetimes, now: number, last: number): readonly WaitEnd[] =>
  saved.flatMap((time) => (time > now && time <= last ? { kind: 'change', time } : []));

/** A point at which nothing is under way: everything that has begun is waiting. */
export interface Lull {
  /** The tasks and requests that have not begun. */
  readonly absent: readonly string[];
  readonly now: number;
  /** The date at the virtual time 0. */
  readonly origin: number;
  /** When a timer or a blocked request lets something continue, or Infinity. */
  readonly next: number;
  /** The result of `horizonOf`, if the wait passes quiet intervals. */
  readonly horizon?: number | undefined;
}

/** A unit of `lateStart`. It lasts from wait to wait, until one of the absent tasks or requests begins. */
export interface LateStart {
  readonly absent: readonly string[];
  /** How many of its waits have ended at a timer. */
  readonly timers: number;
}

const continues = (unit: LateStart | undefined, { absent }: Lull): unit is LateStart =>
  unit?.absent.length === absent.length && absent.every((name) => unit.absent.includes(name));

export const mayStartLate = (lull: Lull, { left, unit }: Allowance<LateStart>): boolean =>
  lull.next > lull.now && (left > 0 || continues(unit, lull));

/** The last moment of a lull at which no timer is due. */
export const endOfLull = ({ now, origin, next, horizon }: Omit<Lull, 'absent'>): number =>
  Math.min(next - 1, endOfMonthAfter(now, origin), horizon ?? Infinity);

/** The waits in a lull. A request that begins before an expiry or a timer may extend or restart it, so a wait can also end halfway there. */
export function lateStartsIn(
  lull: Lull,
  { unit, left, onLimit }: Allowance<LateStart>,
  lifetimes: Lifetimes = {},
): readonly PossibleWait<LateStart>[] {
  const { absent, now, origin, next, horizon = Infinity } = lull;
  if (next <= now) return [];
  const isContinued = continues(unit, lull);
  const isExhausted = isContinued && unit.timers >= LIMITS.lateTimers.max && next < Infinity;
  if (isExhausted) onLimit(LIMITS.lateTimers);
  const limit = next < horizon ? next : endOfLull(lull);
  const moments = momentsIn({ now, limit, timers: [next], ...lifetimes });
  const ends = [...new Set(lifetimes.expiries)].filter((end) => end > now);
  if (next === Infinity && ends.some((end) => end >= limit)) onLimit(LIMITS.lateStart);
  const halfway = [...ends.filter((end) => end < endOfMonthAfter(now, origin)), next]
    .map((end) => Math.ceil((now + end) / 2))
    .filter((time) => time < limit)
    .sort((a, b) => a - b);
  const dates = (lifetimes.phases ?? []).map((phase) => timeOfPhase(phase, now, origin));
  return [
    ...moments.filter(({ kind }) => kind === 'expiry'),
    ...Array.from(new Set(halfway), (time) => ({ kind: 'halfway', time }) as const),
    ...moments.filter(({ kind }) => kind !== 'expiry'),
    ...dates.filter((time) => time < limit).map((time) => ({ kind: 'date', time }) as const),
    ...savedMoments(lifetimes, now, next - 1),
  ]
    .map(({ kind, time }): PossibleWait<LateStart> => {
      if (kind !== 'timer') return { kind, time, isCharged: !isContinued, unit: undefined };
      const isCharged = !isContinued || isExhausted;
      return { kind, time, isCharged, unit: { absent, timers: isCharged ? 1 : unit.timers + 1 } };
    })
    .filter(({ isCharged }) => left > 0 || !isCharged);
}

/**
 * After the timers of its unit, the first wait of an execution may pass many more. Those that have begun take their usual steps meanwhile,
 * and the wait ends only where something has changed.
 */
export const MAX_PASSED = LIMITS.lateTimers.max + LIMITS.passedTimers.max;

/** A lull on that way. The first of a list precedes all timers, and each other one follows the next timer. */
export interface PassedLull extends Pick<Lull, 'now' | 'next'> {
  readonly expiries: readonly number[];
}

/** The times that only such a wait reaches, if there are any. */
export function farSpanOf(lulls: readonly PassedLull[], origin: number): Span | undefined {
  const [first, final] = [lulls[LIMITS.lateTimers.max + 1], lulls.at(-1)];
  return first && final && { now: first.now - 1, last: endOfLull({ ...final, origin }) };
}

/** The moments at which it can end. @param changes the result of bisecting the span */
export function farMomentsIn(
  lulls: readonly PassedLull[],
  { now: start, last, grain = 1 }: Span,
  changes: readonly number[],
  onLimit: Allowance<never>['onLimit'],
): readonly number[] {
  const moments = lulls.flatMap(({ now, next, expiries }, index) => {
    // A time that the last timer has just stored is no expiry.
    const isAhead = (end: number) =>
      end > now || (end === now && lulls[index - 1]?.expiries.includes(end));
    const ends = expiries.filter((end) => isAhead(end) && end < next);
    const afterEnds = ends.map((end) => Math.min(end + grain, next - 1));
    return next === Infinity ? [now, ...afterEnds] : afterEnds;
  });
  const times = [...new Set([...changes, ...moments])].filter(
    (time) => time > start && time <= last,
  );
  const { moments: max } = LIMITS.passedTimers;
  if (times.length > max || lulls.at(-1)?.next !== Infinity) onLimit(LIMITS.passedTimers);
  return times.slice(0, max).sort((a, b) => a - b);
}

/** Whether a timer may turn out to be a quiet interval. */
export const isHousekeeping = ({ kind, hasRef }: PendingTimer): boolean =>
  kind === 'interval' && !hasRef;

/** How many rounds must be quiet before an execution ends without the rest. Any round that fits into `maxSteps` still counts. */
export const quietRoundsWith = (maxSteps: number): number =>
  Math.max(LIMITS.quietRounds.max, maxSteps);

/** The latest end of a wait that passes these intervals. It bounds the cost of running all their rounds. */
export const horizonOf = (intervals: readonly PendingTimer[]): number =>
  Math.min(
    ...intervals.map(({ due, wait }) => due + Math.max(1, wait) * LIMITS.quietRounds.passed),
  );

/**
 * The times at which quiet intervals fire before a wait ends: their first rounds, and the last round of each.
 * @param end Infinity to test the intervals. Their last round then comes after a month.
 * @param skip makes each interval due at its last round
 */
export function* roundsBefore(
  end: number,
  nextDue: () => number,
  rounds: number,
  skip: () => void,
) {
  function* onTime() {
    for (let round = 0; round < rounds && nextDue() < end; round++) yield nextDue();
  }
  yield* onTime();
  if (end < Infinity) {
    skip();
    yield* onTime();
  } else if (nextDue() < end) yield nextDue() + LIMITS.lateStart.least;
}

export type RacingTimer = Pick<PendingTimer, 'kind' | 'wait' | 'due' | 'rounds'>;

/** A timer of 1 ms races with calls anyway, and the timeout of a transaction would fail nearly every program that has one. */
export const canBeOutlasted = ({ kind, wait }: RacingTimer): boolean =>
  kind !== 'transaction' && wait >= 2;

/** The short timer of a fake imitates latency, and races with calls as one of 1 ms does. */
export const racingTimerOfFake = <Timer extends Pick<RacingTimer, 'wait'>>(timer: Timer): Timer =>
  timer.wait > LATENCY ? timer : { ...timer, wait: 1 };

/** A point at which calls or their responses are under way. */
export interface Race<Call> {
  /** The identities of those calls. */
  readonly calls: readonly Call[];
  readonly now: number;
  readonly longestCall: number;
  /** The timers and other deadlines that a call may outlast. */
  readonly timers: readonly RacingTimer[];
  /** When anything else next happens by itself, such as the timer of a driver. Default: never. */
  readonly next?: number;
}

/**
 * A unit of `slowCall`. It lasts until the timers that were pending at first have fired. While no other call is pending, it also lasts for
 * new timers, so that another task can poll meanwhile, and a retry after a backoff can overtake the first attempt.
 */
export interface SlowPeriod<Call> {
  readonly until: number;
  /** When its calls have lasted for `longestCall`. */
  readonly limit: number;
  readonly calls: readonly Call[];
  /** How many of its waits have ended at a timer. */
  readonly waits: number;
  /** Set once a wait has ended at another moment, which happens only once in a unit. */
  readonly hasStalled?: true;
}

/** The calls that a wait makes slow. A response that is merely being overtaken counts only if nothing else is under way. */
export function slowAmong<Pending extends { readonly call: unknown; readonly isAnswered: boolean }>(
  underWay: readonly Pending[],
  period: SlowPeriod<unknown> | undefined,
): readonly Pending[] {
  const requests = underWay.filter(({ isAnswered }) => !isAnswered);
  const isSlow = ({ call, isAnswered }: Pending) => isAnswered && period?.calls.includes(call);
  return requests[0] ? [...underWay.filter(isSlow), ...requests] : underWay;
}

/** Whether a unit has been spent on a response, and no time has passed in it yet. */
export const isUnused = ({ waits, hasStalled }: SlowPeriod<unknown>): boolean =>
  waits === 0 && !hasStalled;

const isUnderWay = <Call>(period: SlowPeriod<Call>, pending: readonly Call[]): boolean =>
  period.calls.some((call) => pending.includes(call));

const isPaidFor = <Call>(period: SlowPeriod<Call> | undefined, pending: readonly Call[]): boolean =>
  period !== undefined && isUnused(period) && isUnderWay(period, pending);

/** The period that begins now for some calls. A call that has been slow before keeps its limit. */
export function newPeriod<Call>(
  { calls, now, longestCall }: Pick<Race<Call>, 'calls' | 'now' | 'longestCall'>,
  previous: SlowPeriod<Call> | undefined,
): SlowPeriod<Call> {
  const limit = previous && isUnderWay(previous, calls) ? previous.limit : now + longestCall;
  return { until: now, limit, calls, waits: 0 };
}

/**
 * The waits while calls are under way, shortest first.
 * @param lifetimesUntil returns undefined if nothing reads the clock next. A wait then matters only if it ends at a timer, or if
 * another slow call can add to it.
 */
export function slowCallsIn<Call>(
  race: Race<Call>,
  allowance: Allowance<SlowPeriod<Call>>,
  lifetimesUntil: (last: number) => Lifetimes | undefined,
): readonly PossibleWait<SlowPeriod<Call>>[] {
  const forTimer = waitForTimer(race, allowance);
  const longest = longestStallIn(race, allowance);
  const mayAddUp = allowance.left > Number(longest?.isCharged);
  const lifetimes = longest && (lifetimesUntil(longest.time) ?? (mayAddUp ? {} : undefined));
  if (!longest || !lifetimes) return forTimer ? [forTimer] : [];
  const moments = momentsIn({ now: race.now, limit: longest.time, ...lifetimes });
  const stalls = [
    // If a timer comes before the limit, the wait for that timer takes its place.
    ...moments.filter(({ kind, time }) => kind !== 'limit' || time === longest.unit?.limit),
    ...savedMoments(lifetimes, race.now, longest.time),
  ].map((moment) => ({ ...longest, ...moment }));
  return forTimer ? [...stalls, forTimer] : stalls;
}

function waitForTimer<Call>(
  race: Race<Call>,
  { unit, left, onLimit }: Allowance<SlowPeriod<Call>>,
): PossibleWait<SlowPeriod<Call>> | undefined {
  const { calls, now, timers, next = Infinity } = race;
  const time = Math.min(next, ...timers.map(({ due }) => due));
  const fresh = newPeriod(race, unit);
  const candidates = timers.filter((timer) => canBeOutlasted(timer) && timer.due <= fresh.limit);
  if (time <= now || candidates.length === 0) return undefined;
  const until = Math.max(
    ...candidates.flatMap(({ due, rounds = 0 }) => (rounds < LIMITS.slowRounds.max ? due : [])),
  );
  const hasSameCalls = unit && calls.every((call) => unit.calls.includes(call));
  const isPaid = isPaidFor(unit, calls);
  const coverage = Math.max(unit?.until ?? 0, hasSameCalls ? until : 0);
  const isCovered = unit && !isPaid && time <= Math.min(unit.limit, coverage);
  if (isCovered && unit.waits < LIMITS.slowTimers.max)
    return { kind: 'timer', time, isCharged: false, unit: { ...unit, waits: unit.waits + 1 } };
  if ((left > 0 || isPaid) && time <= until)
    return { kind: 'timer', time, isCharged: !isPaid, unit: { ...fresh, until, waits: 1 } };
  if (isCovered && left === 0) onLimit(LIMITS.slowTimers);
  else if (left > 0 || hasSameCalls) onLimit(LIMITS.slowRounds);
  return undefined;
}

/** The longest wait of slow calls that ends before the next timer, if there is one. */
export function longestStallIn<Call>(
  race: Race<Call>,
  { unit, left }: Allowance<SlowPeriod<Call>>,
): PossibleWait<SlowPeriod<Call>> | undefined {
  const { calls, now, timers } = race;
  const isContinued = unit && !unit.hasStalled && isUnderWay(unit, calls);
  const period = isContinued && !isUnused(unit) ? unit : newPeriod(race, unit);
  const time = Math.min(period.limit, ...timers.map(({ due }) => due - 1));
  if (time <= now || !(isContinued || left > 0)) return undefined;
  return { kind: 'limit', time, isCharged: !isContinued, unit: { ...period, hasStalled: true } };
}

/** The period after a call has returned; null if it can have no more waits, so that states merge again. */
export function withoutCall<Call>(
  period: SlowPeriod<Call>,
  call: Call,
  now: number,
): SlowPeriod<Call> | null {
  const calls = period.calls.filter((other) => other !== call);
  return calls.length === 0 && now >= period.until ? null : { ...period, calls };
}

/** The lengths of a pause, during which timers may become overdue. The longest comes first. */
export function pauseLengthsIn(
  outlook: Omit<Outlook, 'limit'>,
  onLimit: Allowance<never>['onLimit'],
): readonly number[] {
  const { now, timers = [], expiries = [] } = outlook;
  const limit = now + LIMITS.pause.max;
  if ([...timers, ...expiries].some((time) => time > limit)) onLimit(LIMITS.pause);
  const moments = momentsIn({ ...outlook, limit });
  return [LIMITS.pause.max, ...moments.slice(0, -1).map(({ time }) => time - now)];
}
