/** Explains what does not happen in a deadlock or a liveness counterexample, by calling the model's functions again in its states. */

import { groupBy, minBy } from '../../../language/collections.ts';
import { toAlternatives } from '../../../language/model/effects.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import { collectOverriddenCalls } from '../../../language/model/rules.ts';
import type { Fairness } from '../../../language/property/fairness.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { formatJson, joinNames } from '../../../language/values/format.ts';
import type { Probe } from '../../../loading/user-code.mjs';
import { obstaclesOf } from '../../probes/conditions.ts';
import { probesOfModules, probesReachedBy } from '../../probes/instrumentation.ts';
import { FairTerms } from '../../semantics/fairness-class.ts';
import { collectModelCalls, type ModelCall } from '../../semantics/model-calls.ts';
import { formatReads } from '../../semantics/read-tracker.ts';
import { actionOf, laneOf, transitionKey } from '../../semantics/transition-text.ts';
import { changingSuccessors } from '../check-fairness.ts';
import { type ModelExecution, statesOf } from '../execution.ts';
import { decisiveCalls } from './blame.ts';
import { describeOverride, overrideJsons } from './overrides.ts';

type Attempt = ReturnType<typeof attemptsIn>[number];

const keyOf = (call: Pick<ModelCall, 'transition'>) => transitionKey(call.transition);
const outcomeKey = (result: unknown) =>
  canonicalKey(toAlternatives(result).map((step) => ({ ...Object(step) })));
const isAction = ({ transition }: ModelCall) => 'action' in transition;
const nameOf = ({ transition }: ModelCall) => actionOf(transition);
const actorOf = ({ transition }: ModelCall) =>
  'member' in transition ? formatJson(transition.member ?? null) : (laneOf(transition) ?? '');

/**
 * One sentence for each action or handler that could make progress and does not. Those that a variant affects come first, then those
 * that pass the most conditions.
 * @param loop the number of steps before the cycle; all steps, if the execution stops at its end
 */
export function describeBlockedSteps(
  model: ModelInstance,
  execution: ModelExecution,
  fairness: readonly Fairness[] = [],
  loop = execution.steps.length,
): readonly string[] {
  const [fairTerms, terms] = [new FairTerms(model), fairness.flatMap(({ terms }) => terms)];
  const isFair = (call: Attempt) => terms.some((term) => fairTerms.classOf(term, call.transition));
  // A deadlock has no fairness assumptions, and any action would be progress.
  const isRelevant = (call: Attempt) => call.step > 0 || terms.length === 0 || isFair(call);
  const relevant = attemptsIn(execution, loop).filter(isRelevant);
  const functionOf = (call: Attempt) =>
    [nameOf(call), actorOf(call), call.step && call.step > loop].join();
  const probes = probesOfModules(relevant.flatMap(({ reached }) => reached));
  const functions = [...groupBy(relevant.toReversed(), functionOf).values()];
  const ranked = functions
    .flatMap((calls) => explain(calls, probes))
    .sort((a, b) => a.rank - b.rank);
  return [...groupBy(ranked, (call) => nameOf(call) + call.text).values()].map(merge);
}

/**
 * The calls of handlers that the execution takes, and the calls in its cycle. `step` is 0 for a call that the cycle never takes, which
 * `isDeclined` if it is enabled.
 */
function attemptsIn(execution: ModelExecution, loop: number) {
  const inCycle = new Set(execution.steps.slice(loop).map(keyOf));
  return statesOf(execution).flatMap((state, index) => {
    const [successors, calls] = collectModelCalls(() => changingSuccessors(execution, state));
    const [next, view] = [execution.steps[index], execution.system.view(state)];
    const [taken, effect] = [next && keyOf(next), next?.step ?? next?.writes ?? next?.sent?.[0]];
    return calls.flatMap((call) => {
      const step = keyOf(call) === taken ? index + 1 : 0;
      const isWanted = index < loop ? step && !isAction(call) : step || !inCycle.has(keyOf(call));
      if (!isWanted || call.transition.kind === 'restart') return [];
      const reached = probesReachedBy(() => call.run(call.input));
      const isDeclined = !step && successors.map(keyOf).includes(keyOf(call));
      return { ...call, step, reached, hasEffect: step > 0 && !!effect, isDeclined, view };
    });
  });
}

/** Explains the last of a function's calls that is taken, unless it has an effect, or else the disabled call that passes the most conditions. */
function explain(calls: readonly Attempt[], probes: readonly Probe[]) {
  const candidates = calls.filter(({ isDeclined }) => !isDeclined);
  const call = minBy(candidates, ({ step, reached }) => -(step || reached.length));
  if (call === undefined || call.hasEffect) return [];
  const { transition, reached, step } = call;
  const run = () => collectOverriddenCalls(() => call.run(call.input));
  const [result, overridden] = run();
  const decisive = decisiveCalls(overridden, () => outcomeKey(run()[0]) === outcomeKey(result));
  const overrides = overrideJsons(decisive).map((json) => describeOverride(json, transition));
  const causes = [...overrides, ...obstaclesOf(probes, reached)];
  if (step && causes.length === 0) return [];
  const idle =
    isAction(call) && toAlternatives(result).length > 0 ? 'changes nothing' : 'is not enabled';
  const disabled = candidates.length < calls.length ? 'is repeatedly disabled' : idle;
  const verdict = step ? 'makes no progress' : disabled;
  const rank = overrides[0] ? -Number.MAX_VALUE : causes[0] ? -reached.length : 1;
  return [{ ...call, rank, text: causes[0] ? `${verdict}: ${causes.join('; ')}` : verdict }];
}

/** One sentence for calls with the same explanation, which ends with the values that the first one reads. */
function merge(calls: readonly (Attempt & { readonly text: string })[]): string {
  const { transition, run, input, view, text } = calls.at(-1)!;
  const label = (call: Attempt) => `${actorOf(call)}${call.step ? ` in step ${call.step}` : ''}`;
  const [who, lane] = [joinNames(calls.map(label).reverse()).trim(), laneOf(transition)];
  const reads = formatReads(view, (state, _, track) => run(lane ? track(lane, input) : state));
  return `${actionOf(transition)}${who && ` (${who})`} ${text}, with ${reads.join(', ')}`;
}
