/** Relates a liveness counterexample to the goal of its property: the step at which it goes wrong, and whether more steps could repair it. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Subject } from '../../language/model/subject.ts';
import { type Property, predicatesOf } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { exceededBound, isFault } from '../semantics/configured-system.ts';
import { casesOf, type PredicateInput } from '../semantics/evaluate-predicate.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { lastStateOf, type ModelExecution, statesOf } from './execution.ts';
import { findLivenessViolation } from './liveness-on-lasso.ts';

/** The reference semantics visits this many states in a fraction of a second. */
const MAX_STATES = 500;

const viewsOf = (execution: ModelExecution) =>
  statesOf(execution).map((state) => execution.system.view(state));

/** The truth values of all conditions of a temporal formula, as a key. */
const valuationOf = (property: Property<Subject>, input: PredicateInput): string =>
  predicatesOf(property)
    .flatMap((predicate) =>
      Array.from(casesOf(predicate, input), ({ verdict }) => verdict === true),
    )
    .join();

/**
 * The number of the step from which the goal is required and false, or 0 if there is none, as in a finite trace. For a temporal formula,
 * it is the last step that changes one of its conditions.
 */
export function falsifyingStep(
  property: Property<Subject> | undefined,
  execution: ModelExecution,
  loop: number | undefined,
): number {
  if (property === undefined || loop === undefined) return 0;
  const views = viewsOf(execution);
  if (property.predicate.type !== 'formula')
    return findLivenessViolation(property, views, loop)?.since ?? 0;
  const valuations = views.map((state) => valuationOf(property, { state }));
  return valuations.findLastIndex((valuation) => valuation !== valuations.at(-1)) + 1;
}

/** Whether a short search proves that an execution that stops could not reach its goal by further steps, other than faults. */
export function isGoalUnreachable(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
): boolean {
  const { system } = execution;
  const isProgress = progressTest(property, execution);
  const last = lastStateOf(execution);
  const visited = new Map([[system.key(last), last]]);
  const isFruitless = (state: ModelState) =>
    system.successors(state).every(({ transition, target, step }) => {
      if (isFault(transition)) return true;
      visited.set(system.key(target), target);
      const view = system.view(target);
      return (
        !exceededBound(configuration, target, view) &&
        !isProgress({ state: view, before: system.view(state), step })
      );
    });
  // An exception in a later state must not cost the counterexample.
  for (const state of visited.values())
    if (visited.size > MAX_STATES || !ignoringErrors(() => isFruitless(state))) return false;
  return true;
}

/** A test for a step that reaches the missed goal, or that changes any condition of a temporal formula. */
function progressTest(
  property: Property<Subject>,
  execution: ModelExecution,
): (input: PredicateInput) => boolean {
  const views = viewsOf(execution);
  if (property.predicate.type === 'formula') {
    const final = valuationOf(property, { state: views.at(-1)! });
    return (input) => valuationOf(property, input) !== final;
  }
  const violation = findLivenessViolation(property, views, execution.steps.length);
  return ({ state }) => violation?.isGoal(state) ?? true;
}
