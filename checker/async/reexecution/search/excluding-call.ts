/** Finds the largest `longestCall` that excludes a re-executed counterexample, by repeating its schedule with shorter calls. */

import type { TimerNotes } from '../../../language/model/instance.ts';
import { SLOW_CALL } from '../../../language/spec/timing-budgets.ts';
import { bisectCalls, mergeNotes } from '../../../search/trace/excluding-call.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { timingBudgetOf } from '../../../search/trace/wait-names.ts';
import { isTimeout, keepingOrigins } from '../../tasks/timeouts.ts';
import { nameOf } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import { SERVER_GRAIN } from '../wait-sites.ts';
import { type Policy, ReplayPolicy } from './policies.ts';
import type { Runner } from './runner.ts';

const isSlow = (key: string): boolean => timingBudgetOf(key) === SLOW_CALL;

/** Adds `excludingCall` and `timers` to a counterexample that has a slow call. */
export async function withExcludingCall(
  prober: Runner,
  trace: Trace,
  longestCall: number,
): Promise<Trace> {
  const { schedule = [], property } = trace;
  if (!schedule.some(isSlow)) return trace;
  let hasDrift = false;
  /** Returns the notes on the timers up to the violation, or undefined if there is none. */
  const repeat = async (shorterCall: number) => {
    const replay = new ReplayPolicy(schedule);
    const notes: TimerNotes[] = [];
    let timers: TimerNotes | undefined;
    const isNew: Policy['isNew'] = (execution) => {
      if (execution.schedule.some(isSlow)) notes.push(...timerNotesIn(execution));
      return true;
    };
    await prober.run({
      policy: { isNew, choose: (steps, execution) => replay.choose(steps, execution) },
      isRecorded: false,
      isUndecided: (name) => name === property.name && timers === undefined,
      mode: { isLogged: false, isSilent: true, shorterCall },
      onVerdict: () => {
        timers = mergeNotes(notes);
        return false;
      },
      onEnd: async ({ servers }) => {
        hasDrift ||= servers.clock.hasDrift;
      },
    });
    return timers;
  };
  const timers = await keepingOrigins(() => repeat(longestCall));
  if (timers === undefined) return trace;
  const bisection = bisectCalls(longestCall, hasDrift ? SERVER_GRAIN : 1);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next((await repeat(probe.value)) !== undefined);
  return { ...trace, timers, ...(probe.value > 0 && { excludingCall: probe.value }) };
}

function timerNotesIn(execution: Execution): readonly TimerNotes[] {
  const waiting = execution.pendingCalls().map(({ task }) => task);
  return execution.tasks.map((task) => {
    const isOvertaken = task.host.timers.hasJustFired && waiting.includes(task.name);
    return {
      hasInterval: execution.timerSteps.visibleTimers(task).some(({ kind }) => kind === 'interval'),
      timedOut: [...task.failures].flatMap(([call, failure]) =>
        isTimeout(failure, isOvertaken && call === task.call) ? nameOf({ task, call }) : [],
      ),
    };
  });
}
