/** Lets the time of a wait pass in re-executed code, and finds the calls and the expiries that it passes. */

import { LIMITS } from '../../language/spec/async-limits.ts';
import { runAs } from '../runtime/live-context.ts';
import { START } from '../runtime/virtual-host.ts';
import { byAge } from '../servers/contract.ts';
import { storedTimesIn } from '../tasks/moments.ts';
import { shortenStatement } from '../tasks/step-text.ts';
import { MAX_PASSED, type PassedLull } from '../tasks/waits.ts';
import type { EnabledStep } from './enabled-step.ts';
import { serialiseLiveValue } from './serialise.ts';
import type { StepContext } from './step-context.ts';
import type { TimerSteps } from './timer-steps.ts';

export interface TimedContext extends StepContext {
  readonly timerSteps: TimerSteps;
  takeForced(step: EnabledStep): Promise<void>;
  runUntilLull(): Promise<boolean>;
}

/** A call that a fake or a server could serve now, or whose response could arrive. */
export interface CallUnderWay {
  readonly call: object;
  readonly isAnswered: boolean;
  readonly seemsSynchronous?: (() => boolean) | undefined;
  readonly text: () => string;
}

/** The date at the virtual time 0. */
export const originOf = ({ environment }: StepContext): number =>
  environment.hasServers ? environment.startDate : START;

/** How often the code, the fakes and the servers have read the clock, other than by starting a timer. */
export const readingsOf = ({ environment, servers }: StepContext): number =>
  environment.readings + servers.clock.readings;

/** Moves the clock. The timers of packages fire on time, and the wait ends early at a timer that the code starts meanwhile. */
export async function passTo(context: TimedContext, time: number): Promise<void> {
  const { environment, servers, timerSteps } = context;
  servers.clock.hasWaited = true;
  for (let count = 0; count < LIMITS.packageTimers.max; count++) {
    const next = Math.min(time, timerSteps.nextDeadline);
    const isLast = next === time || timerSteps.deadlines.some(({ due }) => due <= next);
    await timerSteps.waitUntil(next);
    if (isLast || !environment.hasServers) return;
  }
  context.onLimit(LIMITS.packageTimers);
}

/**
 * Passes the timers up to a time, while all that has begun takes its usual steps, and returns their number.
 * @param onLull is called before the first timer, and whenever all has come to rest after one
 */
export async function passTimers(
  context: TimedContext,
  until: number,
  onLull?: () => Promise<void>,
): Promise<number> {
  for (let count = 0; ; count++) {
    await onLull?.();
    const next = context.timerSteps.nextEvent;
    if (next > until) await passTo(context, until);
    if (next > until || next === Infinity || count === MAX_PASSED) return count;
    const take = () => passTo(context, next);
    await context.takeForced({ actor: undefined, kind: 'fault', label: '', take });
    if (!(await context.runUntilLull())) return count + 1;
  }
}

/** The present lull, and those after the timers that a late start could pass. */
export async function lullsAhead(context: TimedContext): Promise<readonly PassedLull[]> {
  const { environment, timerSteps } = context;
  const lulls: PassedLull[] = [];
  await passTimers(context, Infinity, async () => {
    const expiries = await readExpiries(context);
    lulls.push({ now: environment.time, next: timerSteps.nextEvent, expiries });
  });
  return lulls;
}

/** The wait of a probe, which spends no budget. */
export async function probeUntil(context: TimedContext, time: number): Promise<void> {
  const { current, environment } = context;
  const { isSlowAfter, onExpiry, shorterCall = Infinity } = environment.mode;
  const isPassed = (end: number) => end > environment.time && end < time;
  if (onExpiry && (await readExpiries(context)).some(isPassed)) onExpiry();
  if (!isSlowAfter?.(readingsOf(context))) return;
  await passTo(context, Math.min(time, environment.time + shorterCall));
  await context.settle();
  context.switchTo(current);
}

export async function readExpiries(context: StepContext): Promise<readonly number[]> {
  const { servers, fakes, environment } = context;
  const data = runAs(fakes.runtime, () => Object.values(fakes.byName).map(serialiseLiveValue));
  const ofServers = environment.hasServers ? await servers.readExpiries() : [];
  return [
    ...storedTimesIn(JSON.stringify(data), originOf(context)),
    ...ofServers.map((time) => environment.start + time),
  ];
}

/** The calls of living tasks that a fake or a server could serve now, and those whose responses could arrive. */
export function callsUnderWay({ fakes, servers }: StepContext): readonly CallUnderWay[] {
  const ofFakes = [...fakes.calls]
    .filter(({ task, isInvoked, outcome }) => !task.isDown && (!isInvoked || outcome))
    .map((call) => ({
      call,
      isAnswered: call.isInvoked === true,
      text: call.text,
      seemsSynchronous: call.seemsSynchronous,
    }));
  const ofServers = servers.connections.toSorted(byAge).flatMap(({ isHalfOpen, next, pending }) => {
    const call = next ?? (pending?.response && pending.request);
    if (isHalfOpen || call?.task?.isDown !== false) return [];
    return { call, isAnswered: next === undefined, text: () => shortenStatement(call.text) };
  });
  return [...ofFakes, ...ofServers];
}
