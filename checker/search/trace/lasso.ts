/** Confirms a liveness counterexample, which is a lasso (a prefix and a cycle), independently of the search that found it. */

import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { risingSpans, shiftRising } from '../../language/values/rising-spans.ts';
import { exceededBound, isDeadlock } from '../semantics/configured-system.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { changingSuccessors, checkFairness, cycleOf } from './check-fairness.ts';
import { lastStateOf, type ModelExecution, statesOf } from './execution.ts';
import { explainFormulaViolation } from './formula-on-lasso.ts';
import { findLivenessViolation } from './liveness-on-lasso.ts';
import { explainStalledTime } from './stalled-time.ts';
import { explainStarvedChoices } from './starved-choices.ts';

/** A confirmed counterexample of a liveness property. */
interface ConfirmedLasso {
  /** Why the property is violated. */
  readonly reason: string;
  /** Why the execution is fair: for each assumption the transitions that happen infinitely often. */
  readonly fairness: readonly string[];
  /** The families whose rising numbers are all higher after each cycle, and by how much. */
  readonly rises?: Readonly<Record<string, number>>;
  /** Set if the execution stops in a state that no step other than a fault can change, so that no fairness assumption would help. */
  readonly isStuck?: true;
}

/**
 * Checks with the reference semantics that a lasso is a fair execution that violates a liveness property.
 *
 * The execution's last state must equal the state after `loop` steps, so that the steps between can repeat forever. With rising numbers it may
 * differ by a shift of all numbers of a family: the same steps are possible again.
 *
 * @param loop the number of steps before the cycle; all steps, if the execution stops at its end forever
 * @returns the confirmed counterexample, or a sentence that explains why the lasso is not one
 */
export function confirmLasso(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
  loop: number,
): ConfirmedLasso | string {
  const { system } = execution;
  const states = statesOf(execution);
  const loopState = states[loop];
  if (loopState === undefined) return `the loop starts after step ${loop}, which does not exist`;
  const isStuttering = loop === execution.steps.length;
  const shifts = shiftsBetween(configuration, loopState, lastStateOf(execution));
  const inverseShift = new Map([...shifts].map(([family, by]) => [family, -by]));
  if (system.key(loopState) !== system.key(shiftRising(lastStateOf(execution), inverseShift)))
    return `the last step does not lead back to the state after step ${loop}`;
  const bound = isStuttering ? pruningBound(configuration, execution, loopState) : undefined;
  if (bound !== undefined)
    return `the execution does not stop in its last state: the bound ${bound} only prunes the steps that follow`;
  const risingFamilies = new Set(shifts.keys());
  const { predicate, fairness = [] } = property;
  const cycle = cycleOf(execution, loop);
  const checks = checkFairness(configuration, fairness, cycle, risingFamilies);
  const unfair = checks.find(({ isSatisfied }) => !isSatisfied);
  if (unfair !== undefined) return `the execution is not fair: ${unfair.text}`;
  const views = states.map((state) => system.view(state));

  // A predicate over a `run` is a temporal formula.
  const reason =
    predicate.type === 'formula'
      ? explainFormulaViolation(predicate.formula, {
          // After a cycle the last state is that at its beginning.
          states: isStuttering ? views : views.slice(0, -1),
          loop,
          changes: states.map(
            (state, index) => system.key(states[index + 1] ?? state) !== system.key(state),
          ),
        })
      : findLivenessViolation(property, views, loop)?.reason;
  if (reason === undefined) return `the execution does not violate "${property.name}"`;
  const stalledTime = explainStalledTime(configuration, execution, loop);
  const starved = explainStarvedChoices(configuration.model, fairness, cycle);
  return {
    reason,
    fairness: [...checks.map(({ text }) => text), ...starved, stalledTime].filter(
      (text) => text !== '',
    ),
    ...(isStuttering && isDeadlock(changingSuccessors(execution, loopState)) && { isStuck: true }),
    ...(shifts.size === 0 ? {} : { rises: Object.fromEntries(shifts) }),
  };
}

/**
 * The families whose smallest rising number is higher in `after` than in `before`, and by how much. Each has a bound on its range
 * (`spread`).
 */
function shiftsBetween(
  { rising, bounds }: Configuration,
  before: ModelState,
  after: ModelState,
): ReadonlyMap<string, number> {
  if (!rising) return new Map();
  const [old, now] = [risingSpans(before), risingSpans(after)];
  return new Map(
    bounds.flatMap(({ measure }): [string, number][] => {
      if (measure.type !== 'range') return [];
      const { family } = measure;
      const by = (now.get(family)?.min ?? 0) - (old.get(family)?.min ?? 0);
      return by > 0 ? [[family, by]] : [];
    }),
  );
}

/** The first bound that prunes a transition from a state; undefined if none does. */
function pruningBound(
  configuration: Configuration,
  { system }: ModelExecution,
  state: ModelState,
): string | undefined {
  for (const { target } of system.successors(state)) {
    const exceeded = exceededBound(configuration, target, system.view(target));
    if (exceeded !== undefined) return `${exceeded.name}=${exceeded.limit}`;
  }
  return undefined;
}
