/** Finds the steps in which a replaced rule matters, by running each step again with the correct rule. */

import { ignoringErrors } from '../../../language/errors.ts';
import { type OverriddenCall, restoresOriginal } from '../../../language/model/rules.ts';
import { jsonOfAnything, stringifyJson } from '../../../language/values/canonical.ts';
import type { Successor } from '../../semantics/transition-system.ts';
import { transitionKey } from '../../semantics/transition-text.ts';
import type { ModelExecution } from '../execution.ts';
import { findThrowingStep } from './throwing-step.ts';

/** Each distinct call costs another run of its step, so more than these are blamed together. */
const MAX_CALLS = 20;

const keyOf = ({ rule, input }: OverriddenCall): string =>
  stringifyJson([rule, ...input.map((argument) => jsonOfAnything(argument))]);

/**
 * The calls whose correct results change an outcome: those that do so alone, or else all, if they do so together.
 * @param isSame runs the function again, and compares its outcome. An exception counts as a different one
 */
export function decisiveCalls(calls: readonly OverriddenCall[], isSame: () => boolean) {
  const matters = (isChosen: (call: OverriddenCall) => boolean) =>
    !ignoringErrors(() => restoresOriginal.with(isChosen, isSame));
  if (calls.length === 0 || !matters(() => true)) return [];
  const keys = [...new Set(calls.map(keyOf))];
  if (keys.length === 1 || keys.length > MAX_CALLS) return calls;
  const decisive = keys.filter((key) => matters((call) => keyOf(call) === key));
  return decisive.length === 0 ? calls : calls.filter((call) => decisive.includes(keyOf(call)));
}

/**
 * The steps of an execution, each with only its decisive calls. If no step has any, all calls remain: a wrong result may take effect
 * later, as it does in a suspended function.
 * @param throwing the step after the execution that throws, which then ends the result
 */
export function blamedSteps(
  execution: ModelExecution,
  throwing?: Successor | false,
): readonly Successor[] {
  const { system, start } = execution;
  const steps = execution.steps.concat(throwing || []);
  const blamed = steps.map((step, index): Successor => {
    const { transition, target, interrupted } = step;
    const isStep = (other?: Successor) =>
      other !== undefined &&
      transitionKey(other.transition) === transitionKey(transition) &&
      system.key(other.target) === system.key(target);
    const isSame = () =>
      step === throwing
        ? isStep(findThrowingStep(execution))
        : system.successors(steps[index - 1]?.target ?? start, transition).some(isStep);
    const narrow = ({ overriddenCalls = [], ...rest }: Successor): Successor => {
      const calls = decisiveCalls(overriddenCalls, isSame);
      return calls.length === 0 ? rest : { ...rest, overriddenCalls: calls };
    };
    if (interrupted) return { ...step, interrupted: narrow(interrupted) };
    // A crash lists the durable fields that it has lost, which always change its outcome.
    return transition.kind === 'crash' ? step : narrow(step);
  });
  const isBlamed = (step: Successor) => step.overriddenCalls ?? step.interrupted?.overriddenCalls;
  return blamed.some(isBlamed) ? blamed : steps;
}
