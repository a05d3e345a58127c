/** Constructs the cycle of a liveness counterexample, once a strongly connected component with a fair cycle is known. */

import { FairnessCounter } from './fairness-counter.ts';
import {
  classesOfEdge,
  enables,
  type FairnessConstraints,
  type Graph,
  isTriviallyFair,
  positionsMovedBy,
} from './graph.ts';
import { ShortestPaths } from './shortest-paths.ts';

/** A requirement that a cycle does not meet yet: fairness to a class, or a visit to an accepting state. */
type Requirement = { readonly fairClass: number } | 'visit';

/**
 * Finds a short fair cycle through a state of a fair component, as a list of transitions. This is the shortest cycle if that is fair, and
 * otherwise one with detours that meet the missing requirements, nearest first.
 * @param isInside whether a state belongs to the component
 * @param isAccepting the cycle must visit at least one such state
 */
export function findFairCycle(
  graph: Graph,
  fairness: FairnessConstraints,
  start: number,
  isInside: (state: number) => boolean,
  isAccepting: (state: number) => boolean,
): readonly number[] {
  const paths = new ShortestPaths(graph);
  const counter = new FairnessCounter(graph, fairness);
  /**
   * A class is satisfied by taking it, by a state that disables it if it is weakly fair, or trivially, because rising numbers make its
   * message obsolete.
   */
  const satisfies = (edge: number, requirement: Requirement): boolean => {
    const target = graph.targets[edge]!;
    if (requirement === 'visit') return isAccepting(target);
    const { fairClass } = requirement;
    return (
      classesOfEdge(graph, fairness, edge).includes(fairClass) ||
      isTriviallyFair(fairness, fairClass, positionsMovedBy(graph, edge)) ||
      (!fairness.strong[fairClass] &&
        !enables(graph, fairness, target, (candidate) => candidate === fairClass))
    );
  };
  const requirements: Requirement[] = [];
  for (;;) {
    const cycle: number[] = [];
    let current = start;
    let unmet: readonly Requirement[] = requirements;
    while (unmet.length > 0) {
      const path = paths.pathFrom(current, isInside, (edge) =>
        unmet.some((requirement) => satisfies(edge, requirement)),
      );
      cycle.push(...path);
      current = graph.targets[path.at(-1)!]!;
      unmet = unmet.filter((requirement) => !path.some((edge) => satisfies(edge, requirement)));
    }
    if (current !== start || cycle.length === 0)
      cycle.push(...paths.pathFrom(current, isInside, (_, target) => target === start));
    const newRequirements = unmetRequirements(graph, counter, cycle, isAccepting);
    if (newRequirements.length === 0) return cycle;
    requirements.push(...newRequirements);
  }
}

function unmetRequirements(
  graph: Graph,
  counter: FairnessCounter,
  cycle: readonly number[],
  isAccepting: (state: number) => boolean,
): readonly Requirement[] {
  const edges = new Set(cycle);
  const states = Int32Array.from(new Set(cycle.map((edge) => graph.targets[edge]!)));
  counter.count(states, (edge) => edges.has(edge));
  const requirements = counter.unfairClasses.map((fairClass): Requirement => ({ fairClass }));
  return states.some(isAccepting) ? requirements : [...requirements, 'visit'];
}
