/** Finds out after a step of re-executed code whether time could have passed before it, or before its response. */

import { SLOW_CALL, type TimingBudget } from '../../language/spec/timing-budgets.ts';
import { actorNameOf, type NamedStep } from './enabled-step.ts';
import { readingsOf, type TimedContext } from './passing-time.ts';

/** A point of an execution at which time could have passed. */
export interface WaitSite {
  readonly budget: TimingBudget;
  /** The tasks and requests that would notice it first. */
  readonly actors: readonly string[];
  readonly now: number;
  /** The last time before any timer at which a wait could end. */
  readonly last: number;
  /** The same for similar points of other executions. */
  readonly key: string;
  /** Set if a late start could pass timers of the code from here. It is the same for points with the same timers. */
  readonly passKey?: string | undefined;
  /** Whether no timer is pending, so that only a reading of the clock could notice the wait. */
  readonly needsReading?: boolean;
}

/** Beside a server, whose clock also runs by itself, times that differ by less than this are not told apart. */
export const SERVER_GRAIN = 1000;

export const isApartFrom = (times: readonly number[], time: number): boolean =>
  times.every((other) => Math.abs(other - time) > SERVER_GRAIN);

/** Returns the site of a slow call, once the step has turned out to need one. */
export type PendingSite = () => WaitSite | undefined;

/**
 * Marks the present point of a step. Time commutes with whatever does not read the clock, so only a later reading makes it a site. A new
 * timer counts too, because the code may read the clock when it fires, and no call need be under way then.
 * @param isSite whether it is a site anyway
 */
export function markSite(
  context: TimedContext,
  step: NamedStep,
  last: number,
  isSite = false,
): PendingSite {
  const { environment, tasks, timerSteps } = context;
  const { time: now, timerCount } = environment;
  const readings = readingsOf(context);
  const hasNewTimer = () => timerSteps.deadlines.some(({ id = -1 }) => id >= timerCount);
  return () => {
    const matters = isSite || readingsOf(context) > readings || (readings > 0 && hasNewTimer());
    if (!matters) return undefined;
    const key = String([now, step.key, step.label, tasks.map(({ steps }) => steps)]);
    return { budget: SLOW_CALL, actors: [actorNameOf(step)], now, last, key };
  };
}
