/** Constructs the loop of a counterexample to a property with probability 1. */

import { AVOIDED, type Draws, outcomesOf } from './draws.ts';
import { FairnessCounter } from './fairness-counter.ts';
import {
  classesOfEdge,
  type FairnessConstraints,
  type Graph,
  isTriviallyFair,
  positionsMovedBy,
} from './graph.ts';
import { ShortestPaths } from './shortest-paths.ts';

/** The most steps by which a cycle is extended. More would take seconds to replay, and megabytes to save. */
const MAX_FURTHER_STEPS = 2000;

/**
 * Extends a fair cycle of an end component until it is closed: every outcome of its draws is one of its own states. Such a loop is itself
 * an end component, so it proves the violation without the rest of the graph.
 * @param graph a graph in which the draws that can leave the component are avoided
 * @returns undefined if that takes too many steps
 */
export function closeLoop(
  graph: Graph,
  draws: Draws,
  fairness: FairnessConstraints,
  cycle: readonly number[],
): readonly number[] | undefined {
  const maxLength = cycle.length + MAX_FURTHER_STEPS;
  const scheduler = schedulerAround(graph, draws, fairness, cycle, maxLength);
  if (scheduler === undefined) return undefined;
  const { moves, outcomes } = scheduler;
  const targets = graph.targets.map((target, edge) => (outcomes.has(edge) ? target : AVOIDED));
  const paths = new ShortestPaths({ ...graph, targets });
  const loop: number[] = [];
  const follow = (path: readonly number[]) => {
    for (const edge of path) {
      loop.push(edge);
      moves.delete(edge);
    }
  };
  const start = endOf(graph, cycle);
  follow(cycle);
  while (moves.size > 0)
    follow(paths.pathFrom(endOf(graph, loop), anywhere, (edge) => moves.has(edge)));
  if (endOf(graph, loop) !== start)
    follow(paths.pathFrom(endOf(graph, loop), anywhere, (_, target) => target === start));
  return loop.length > maxLength ? undefined : loop;
}

const anywhere = () => true;

const endOf = ({ targets }: Graph, path: readonly number[]): number => targets[path.at(-1)!]!;

/**
 * A fair scheduler that returns to a cycle after every other outcome: the transitions that its loop must take, and all that can happen.
 * @returns undefined once the loop must take more than `maxMoves` transitions
 */
function schedulerAround(
  graph: Graph,
  draws: Draws,
  fairness: FairnessConstraints,
  cycle: readonly number[],
  maxMoves: number,
) {
  const { targets } = graph;
  const start = endOf(graph, cycle);
  const [paths, counter] = [new ShortestPaths(graph), new FairnessCounter(graph, fairness)];
  const [moves, outcomes, states] = [new Set<number>(), new Set<number>(), new Set<number>()];
  const add = (source: number, path: readonly number[]) => {
    let state = source;
    for (const move of path) {
      states.add(state);
      moves.add(move);
      for (const outcome of outcomesOf(graph, draws, state, move)) outcomes.add(outcome);
      state = targets[move]!;
    }
  };
  const addPath = (source: number, isEnd: (edge: number, target: number) => boolean) =>
    add(source, paths.pathFrom(source, anywhere, isEnd));
  const addReturn = (outcome: number) => {
    // The replay can only confirm that a gap between rising numbers may grow if the loop makes it grow.
    if (positionsMovedBy(graph, outcome) !== 0) moves.add(outcome);
    const state = targets[outcome]!;
    if (!states.has(state)) addPath(state, (_, target) => states.has(target));
  };
  add(start, cycle);
  for (;;) {
    // The iteration also visits the outcomes that it adds.
    for (const edge of outcomes) {
      if (moves.size > maxMoves) return undefined;
      addReturn(edge);
    }
    // A new state may enable a strongly fair class.
    counter.count(Int32Array.from(states), (edge) => moves.has(edge));
    const [starved] = counter.unfairClasses;
    if (starved === undefined) return { moves, outcomes };
    const detour = paths.pathFrom(
      start,
      anywhere,
      (edge) =>
        classesOfEdge(graph, fairness, edge).includes(starved) ||
        isTriviallyFair(fairness, starved, positionsMovedBy(graph, edge)),
    );
    add(start, detour);
    // Outcomes are led to the nearest of `states`, so each of those must lead back to the cycle.
    const end = endOf(graph, detour);
    if (end !== start) addPath(end, (_, target) => target === start);
  }
}
