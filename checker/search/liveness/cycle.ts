/** Constructs the cycle of a liveness counterexample, once a fair component is known. */

import {
  classesAt,
  enables,
  type Fairness,
  type Graph,
  isTriviallyFair,
  risesIn,
} from './graph.ts';
import { ShortestPaths } from './shortest-paths.ts';
import { Tally } from './tally.ts';

/** A requirement that a cycle does not meet yet: fairness to a class, or a visit to an accepting state. */
type Lack = { readonly fairClass: number } | 'visit';

/**
 * Finds a short fair cycle through a state of a fair component, as a list of transitions. This is the shortest cycle if that is fair, and
 * otherwise one with detours that meet the missing requirements, nearest first.
 * @param isInside whether a state belongs to the component
 * @param isAccepting the cycle must visit at least one such state
 */
export function fairCycle(
  graph: Graph,
  fairness: Fairness,
  start: number,
  isInside: (state: number) => boolean,
  isVisited: (state: number) => boolean,
): readonly number[] {
  const paths = new ShortestPaths(graph);
  const tally = new Tally(graph, fairness);
  /** A class is satisfied by taking it, by a state that disables it if it is weakly fair, or trivially. */
  const satisfies = (edge: number, lack: Lack): boolean => {
    const target = graph.targets[edge]!;
    if (lack === 'visit') return isVisited(target);
    const { fairClass } = lack;
    return (
      classesAt(graph, fairness, edge).includes(fairClass) ||
      isTriviallyFair(fairness, fairClass, risesIn(graph, edge)) ||
      (!fairness.strong[fairClass] && !enables(graph, fairness, target, (one) => one === fairClass))
    );
  };
  const lacks: Lack[] = [];
  for (;;) {
    const cycle: number[] = [];
    let at = start;
    let open: readonly Lack[] = lacks;
    while (open.length > 0) {
      const path = paths.pathFrom(at, isInside, (edge) =>
        open.some((lack) => satisfies(edge, lack)),
      );
      cycle.push(...path);
      at = graph.targets[path.at(-1)!]!;
      open = open.filter((lack) => !path.some((edge) => satisfies(edge, lack)));
    }
    if (at !== start || cycle.length === 0)
      cycle.push(...paths.pathFrom(at, isInside, (_, target) => target === start));
    const missing = lacksOf(graph, tally, cycle, isVisited);
    if (missing.length === 0) return cycle;
    lacks.push(...missing);
  }
}

function lacksOf(
  graph: Graph,
  tally: Tally,
  cycle: readonly number[],
  isVisited: (state: number) => boolean,
): readonly Lack[] {
  const edges = new Set(cycle);
  const states = Int32Array.from(new Set(cycle.map((edge) => graph.targets[edge]!)));
  tally.count(states, (edge) => edges.has(edge));
  const lacks = tally.broken.map((fairClass): Lack => ({ fairClass }));
  return states.some(isVisited) ? lacks : [...lacks, 'visit'];
}
