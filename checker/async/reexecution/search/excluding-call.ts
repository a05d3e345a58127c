/** Finds the largest `longestCall` that excludes a re-executed counterexample, by repeating its schedule with shorter calls. */

import { SLOW_CALL } from '../../../language/spec/timing-budgets.ts';
import { bisectCalls } from '../../../search/trace/excluding-call.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { waitNamed } from '../../../search/trace/wait-names.ts';
import { SERVER_GRAIN } from '../wait-sites.ts';
import { ReplayPolicy } from './policies.ts';
import type { Runner } from './runner.ts';

/** The largest `longestCall` with which the schedule of a counterexample no longer violates its property; 0 if it has no slow wait. */
export async function findExcludingCall(
  prober: Runner,
  { schedule = [], property }: Trace,
  longestCall: number,
) {
  if (!schedule.some((key) => waitNamed(key)?.budget === SLOW_CALL)) return 0;
  let hasDrift = false;
  const isViolated = async (shorterCall: number) => {
    let hasVerdict = false;
    await prober.run({
      policy: new ReplayPolicy(schedule),
      isRecorded: false,
      isUndecided: (name) => name === property.name && !hasVerdict,
      mode: { isLogged: false, isSilent: true, shorterCall },
      onVerdict: () => {
        hasVerdict = true;
        return false;
      },
      onEnd: async ({ servers }) => {
        hasDrift ||= servers.clock.hasDrift;
      },
    });
    return hasVerdict;
  };
  if (!(await isViolated(longestCall))) return 0;
  const bisection = bisectCalls(longestCall, hasDrift ? SERVER_GRAIN : 1);
  let probe = bisection.next();
  while (!probe.done) probe = bisection.next(await isViolated(probe.value));
  return probe.value;
}
