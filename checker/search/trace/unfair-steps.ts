import type { ModelInstance } from '../../language/model/instance.ts';
import { type Fairness, strong, weak } from '../../language/property/fairness.ts';
import { isFaultName } from '../../language/spec/faults.ts';
import { isTimingBudget, ORDER_OF_IDS } from '../../language/spec/timing-budgets.ts';
import { isFault } from '../semantics/configured-system.ts';
import { FairTerms } from '../semantics/fairness-class.ts';
import type { Transition } from '../semantics/transition.ts';
import { actionOf } from '../semantics/transition-text.ts';
import type { CycleState, FairnessCheck } from './check-fairness.ts';

/** A step that is enabled in the loop of a liveness counterexample, but never taken. */
export interface UnfairStep {
  readonly kind: Transition['kind'];
  /** The argument of `weak` or `strong` that selects it, as a spec writes it. */
  readonly term: string;
  /** The weakest fairness for that term which the loop does not satisfy. */
  readonly strength: Fairness['strength'];
  /** The processes, messages or arguments for which it is never taken; empty if the term has none. */
  readonly starved: string;
}

/**
 * The steps whose fairness would exclude a loop. A system cannot rely on a fault to happen, so the only fault among them is `restart`.
 * @param check checks an assumption on that loop
 */
export function findUnfairSteps(
  model: ModelInstance,
  cycle: readonly CycleState[],
  check: (fairness: Fairness) => readonly FairnessCheck[],
): readonly UnfairStep[] {
  const fairTerms = new FairTerms(model);
  // The faults, the waits and the order of ids of async code are actions.
  const isInjected = (step: Transition) =>
    'isAsync' in model
      ? isFaultName(actionOf(step)) ||
        isTimingBudget(actionOf(step)) ||
        actionOf(step) === ORDER_OF_IDS
      : isFault(step);
  const steps = cycle
    .flatMap(({ enabled }) => enabled)
    .filter(({ transition }) => !isInjected(transition) || actionOf(transition) === 'restart')
    .map(({ transition }) => ({ ...fairTerms.termOf(transition), kind: transition.kind }));
  const distinct = new Map(steps.map((step) => [step.source, step]));
  return [...distinct.values()].flatMap(({ kind, term, source }) => {
    for (const fairness of [weak(term), strong(term)]) {
      const starved = check(fairness)[0]?.starved;
      if (starved !== undefined)
        return { kind, term: source, strength: fairness.strength, starved };
    }
    return [];
  });
}
