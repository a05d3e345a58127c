/** Finds shortest paths in the state graph, from which the prefix and the cycle of a liveness counterexample are built. */

import { InternalError } from '../../language/errors.ts';
import type { Graph } from './graph.ts';

type StatePredicate = (state: number) => boolean;

/** A path through a graph: the state where it starts, and its transitions by index, which form the stem of a lasso. */
export interface GraphPath {
  readonly source: number;
  readonly stem: readonly number[];
}

/** Breadth-first searches through subgraphs. */
export class ShortestPaths {
  readonly #graph: Graph;
  /** For each state the number of the search that last reached it. */
  readonly #reachedIn: Int32Array;
  /** For each state the transition that reached it, and the state before; -1 for a source of the search. */
  readonly #edge: Int32Array;
  readonly #previous: Int32Array;
  /** The states that the last search reached, nearest first. */
  readonly #queue: Int32Array;
  readonly #hasZeroLength: ((edge: number) => boolean) | undefined;
  #queueLength = 0;
  #searchCount = 0;

  /** @param hasZeroLength whether a transition has length zero; by default every transition has length one */
  constructor(graph: Graph, hasZeroLength?: (edge: number) => boolean) {
    this.#graph = graph;
    this.#hasZeroLength = hasZeroLength;
    this.#reachedIn = new Int32Array(graph.size);
    this.#edge = new Int32Array(graph.size);
    this.#previous = new Int32Array(graph.size);
    this.#queue = new Int32Array(graph.size);
  }

  /** The states reachable from the sources through states that satisfy `isInside`, nearest first, including the sources. */
  reachable(sources: Int32Array, isInside: StatePredicate): Int32Array {
    this.#search(sources, isInside, () => false);
    return this.#queue.slice(0, this.#queueLength);
  }

  /** A shortest path to a state that the last search reached. */
  pathTo(state: number): GraphPath {
    const stem: number[] = [];
    let source = state;
    for (; this.#previous[source]! >= 0; source = this.#previous[source]!)
      stem.push(this.#edge[source]!);
    return { source, stem: stem.reverse() };
  }

  /**
   * A shortest non-empty path from a state, through states that satisfy `isInside`, whose last transition satisfies `isEnd`.
   * @throws Error if there is none
   */
  pathFrom(
    start: number,
    isInside: StatePredicate,
    isEnd: (edge: number, target: number) => boolean,
  ): readonly number[] {
    const path = this.#search([start], isInside, isEnd);
    if (path !== undefined) return path;
    throw new InternalError('found no path between two states of a strongly connected component');
  }

  #search(
    sources: Iterable<number>,
    isInside: StatePredicate,
    isEnd: (edge: number, target: number) => boolean,
  ): readonly number[] | undefined {
    const { offsets, targets } = this.#graph;
    this.#searchCount++;
    this.#queueLength = 0;
    for (const source of sources) this.#reach(source, -1, -1, isInside);
    for (let head = 0; head < this.#queueLength; head++) {
      const state = this.#queue[head]!;
      for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
        const target = targets[edge]!;
        if (target < 0 || !isInside(target)) continue;
        if (isEnd(edge, target)) return [...this.pathTo(state).stem, edge];
        this.#reach(target, edge, state, isInside);
      }
    }
    return undefined;
  }

  /** Enqueues a state, and all states that transitions of length zero reach from it. */
  #reach(state: number, edge: number, previous: number, isInside: StatePredicate): void {
    if (this.#reachedIn[state] === this.#searchCount) return;
    this.#reachedIn[state] = this.#searchCount;
    this.#edge[state] = edge;
    this.#previous[state] = previous;
    this.#queue[this.#queueLength++] = state;
    if (this.#hasZeroLength === undefined) return;
    const { offsets, targets } = this.#graph;
    for (let zeroEdge = offsets[state]!; zeroEdge < offsets[state + 1]!; zeroEdge++) {
      const target = targets[zeroEdge]!;
      if (target >= 0 && this.#hasZeroLength(zeroEdge) && isInside(target))
        this.#reach(target, zeroEdge, state, isInside);
    }
  }
}
