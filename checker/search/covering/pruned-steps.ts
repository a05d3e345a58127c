/** What the covering search and the pair proof need to evaluate the invariants on the steps that a bound prunes. */

import { groupBy } from '../../language/collections.ts';
import { isCheckedBeyond } from '../semantics/beyond-bounds.ts';
import type { GraphStep, StepEffect } from './local-graph.ts';
import type { NodeSets } from './node-sets.ts';
import type { CoveringSpace } from './space.ts';

/** Pruned steps of one process with one effect. Their targets share a history, so they are checked as one product. */
export interface PrunedSteps {
  readonly steps: readonly GraphStep[];
  readonly effect: StepEffect;
  /** An id in `NodeSets`. */
  readonly targets: number;
}

/** A step as it would be without bounds. Only a bound on whole states prunes one that has no `beyond`. */
export const unpruned = (step: GraphStep): GraphStep => step.beyond ?? step;

/** @param steps pruned steps of one process */
export const groupByEffect = (
  steps: readonly GraphStep[],
  sets: NodeSets,
): readonly PrunedSteps[] =>
  Array.from(
    groupBy(steps, (step) => unpruned(step).effect),
    ([effect, steps]) => ({
      steps,
      effect,
      targets: sets.idOf([...new Set(steps.map((step) => unpruned(step).to))]),
    }),
  );

/** The step invariants that a pruned step violates. */
export function violatedByPruned(
  { configuration, protocol }: CoveringSpace,
  step: GraphStep,
): readonly number[] {
  const { properties, labels } = unpruned(step);
  return properties.filter(
    (property) =>
      isCheckedBeyond(configuration.properties[property]!) &&
      protocol.labels.hasProperty(labels[0]!, property, true),
  );
}
