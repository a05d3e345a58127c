/** The names of waits in saved schedules. A name never changes its meaning, and has all that a replay needs to offer its wait. */

import { LATE_START, SLOW_CALL, type TimingBudget } from '../../language/spec/timing-budgets.ts';
import { CYCLE } from '../tasks/moments.ts';
import { HOUR } from '../tasks/time.ts';
import type { Lifetimes, Lull, PossibleWait } from '../tasks/waits.ts';

/** The name of the wait until a time that bisection has found. It has the time, so that a schedule can be replayed by itself. */
export const keyOfWaitUntil = (budget: TimingBudget, time: number): string =>
  `wait:${budget === SLOW_CALL ? 'slow-' : ''}until-${time}`;

/** The name of the late start until the next date with a phase. */
export const keyOfPhase = (phase: number): string => `wait:phase-${phase}`;

/** The wait of a slow call for the next timer. It matters whatever the next step is, so it is always listed. */
export const SLOW_TIMER = 'wait:slow';

const LATE_TAGS = {
  timer: 'wait:late',
  limit: 'wait:month-end',
  expiry: 'wait:expiry',
  halfway: 'wait:halfway',
};

/** These names count an idle timer of a pool as the next timer. A wait that passes over one has `PAST_IDLE` after its name. */
const UP_TO_TIMER = /^wait:(late|halfway|almost)(#|$)/;
const PAST_IDLE = ':past-idle';

/** The length of `wait:late` in a saved schedule, if no timer is pending. */
const THIRTY_ONE_DAYS = 31 * 24 * HOUR;

export const stopsAtIdleTimer = (key = ''): boolean => UP_TO_TIMER.test(key);

export const withIdleTimerPassed = (tag: string): string =>
  stopsAtIdleTimer(tag) ? tag + PAST_IDLE : tag;

/** @param savedKey the name that a saved schedule has for the wait */
export function lateTag(
  { kind, time }: PossibleWait<unknown>,
  lull: Lull,
  savedKey: string | undefined,
): string {
  if (kind === 'date') return keyOfPhase((lull.origin + time) % CYCLE);
  return kind === 'change' ? (savedKey ?? keyOfWaitUntil(LATE_START, time)) : LATE_TAGS[kind];
}

export function slowTag({ kind, time }: PossibleWait<unknown>): string {
  if (kind === 'change') return keyOfWaitUntil(SLOW_CALL, time);
  return kind === 'timer' ? SLOW_TIMER : `${SLOW_TIMER}-${kind}`;
}

/** The moment that a name stands for, if a search might not try it. @param isOpenEnded whether it is a lull without any timer */
export function momentNamed(key: string, now: number, isOpenEnded: boolean): Lifetimes {
  const [, kind, number] = /(until|phase)-([\d.]+)/.exec(key) ?? [];
  if (kind) return kind === 'phase' ? { phases: [Number(number)] } : { saved: [Number(number)] };
  return key === LATE_TAGS.timer && isOpenEnded ? { saved: [now + THIRTY_ONE_DAYS] } : {};
}
