/**
 * The names of late starts and slow calls in saved schedules. A name never changes its meaning, and has all that a replay needs to offer its
 * wait. Only this file writes or reads such a name.
 */

import {
  LATE_START,
  SLOW_CALL,
  TIMING_BUDGETS,
  type TimingBudget,
} from '../../language/spec/timing-budgets.ts';

/** The moments at which a wait can end. `almost` is the millisecond before a timer, and a `pass` ends after many timers. */
const KINDS = ['timer', 'almost', 'halfway', 'expiry', 'change', 'date', 'limit', 'pass'] as const;
export type WaitKind = (typeof KINDS)[number];

export interface NamedWait {
  readonly budget: TimingBudget;
  readonly kind: WaitKind;
  /** The time of a change or a pass, or the phase of a date. */
  readonly at?: number | undefined;
  /** Whether it passes over the idle timer of a pool. */
  readonly passesIdle?: boolean;
  /** Whether it passes the rounds of quiet intervals, and then also any idle timer. */
  readonly passesIntervals?: boolean;
}

const WORDS: Readonly<Record<TimingBudget, Partial<Record<WaitKind, string>>>> = {
  lateStart: {
    timer: 'late',
    almost: 'almost',
    halfway: 'halfway',
    expiry: 'expiry',
    change: 'until',
    date: 'phase',
    limit: 'month-end',
    pass: 'pass',
  },
  slowCall: { timer: 'slow', expiry: 'slow-expiry', change: 'slow-until', limit: 'slow-limit' },
};

const PAST_IDLE = 'past-idle';
const PAST_INTERVALS = 'past-intervals';

/** Ends the name of a step's variant in which the response is slow. */
export const SLOW_RESPONSE = ':slow-response';

/** Whether the end of a wait depends on which timer counts as the next. */
const isUpToTimer = ({ budget, kind, passesIntervals }: NamedWait): boolean =>
  budget === LATE_START && !passesIntervals && ['timer', 'almost', 'halfway'].includes(kind);

/** Whether a wait counts the idle timer of a pool as the next timer. */
export const stopsAtIdleTimer = (wait: NamedWait): boolean => isUpToTimer(wait) && !wait.passesIdle;

export function keyOfWait(wait: NamedWait): string {
  const { budget, kind, at, passesIdle } = wait;
  const key = `wait:${WORDS[budget][kind]}${at === undefined ? '' : `-${at}`}`;
  if (wait.passesIntervals) return `${key}:${PAST_INTERVALS}`;
  return passesIdle && isUpToTimer(wait) ? `${key}:${PAST_IDLE}` : key;
}

/** The name of the late start until the next date with a phase. */
export const keyOfPhase = (at: number): string =>
  keyOfWait({ budget: LATE_START, kind: 'date', at });

/** The wait that a step of a schedule stands for, if it is one. */
export function waitNamed(key: string): NamedWait | undefined {
  const [, word, number, suffix] =
    /^wait:([a-z-]+?)(?:-([\d.]+))?(?:[:#]([^:#]+)|$)/.exec(key) ?? [];
  const at = number === undefined ? undefined : Number(number);
  const passes = { passesIdle: suffix === PAST_IDLE, passesIntervals: suffix === PAST_INTERVALS };
  for (const budget of TIMING_BUDGETS) {
    const kind = word && KINDS.find((one) => WORDS[budget][one] === word);
    if (kind) return { budget, kind, at, ...passes };
  }
  return undefined;
}

/** The budget to which a step of a schedule belongs, if it is a wait or has a slow response. */
export const timingBudgetOf = (key: string): TimingBudget | undefined =>
  key.endsWith(SLOW_RESPONSE) ? SLOW_CALL : waitNamed(key)?.budget;
