/**
 * Finds short cycles and paths in the dependency graph of a transaction history. A cycle proves an isolation anomaly, and a short one is
 * easy to read.
 */

import { StrongComponents } from '../../search/liveness/strong-components.ts';
import type { OrderGraph } from './order-graph.ts';
import type { Before } from './orders.ts';

/** The step limit of the search for a shorter cycle. Whether a cycle exists does not depend on it. */
const MOST_STEPS = 20_000_000;

/** Finds a shortest cycle of dependencies; undefined if the graph is acyclic. */
export function cycleIn(graph: OrderGraph): readonly Before[] | undefined {
  const states = Int32Array.from({ length: graph.size }, (_, state) => state);
  const part = new Int32Array(graph.size);
  const cycles = new StrongComponents(graph).within(states, part, 0);
  for (const [at, members] of cycles.entries()) for (const one of members) part[one] = at + 1;
  return shortest(
    graph,
    cycles.flatMap((members) => [...members]).filter((node) => isStart(graph, node)),
    (node, start) => part[node] === part[start],
    (node, start) => node === start,
  );
}

/** Whether a node is a transaction, or the first of a transaction's two nodes. Every cycle contains such a node. */
const isStart = ({ transactions }: OrderGraph, node: number): boolean =>
  transactions[node]! >= 0 && transactions[node] !== transactions[node - 1];

/**
 * Finds a shortest path from any of the start nodes to one of its ends, or just a short path if there are very many.
 * @param isInside whether a path from a start may pass through a node
 * @param isEnd whether it may end there
 */
export function shortest(
  graph: OrderGraph,
  starts: readonly number[],
  isInside: (node: number, start: number) => boolean,
  isEnd: (node: number, start: number) => boolean,
): readonly Before[] | undefined {
  const paths = new Paths(graph);
  let best: readonly Before[] | undefined;
  for (const start of starts) {
    const most = best === undefined ? Number.POSITIVE_INFINITY : best.length - 1;
    if (most === 0 || paths.steps > MOST_STEPS) break;
    best =
      paths.from(
        start,
        most,
        (node) => isInside(node, start),
        (node) => isEnd(node, start),
      ) ?? best;
  }
  return best;
}

/** Breadth-first searches for paths with the fewest dependencies. One dependency may span several edges. */
class Paths {
  readonly #graph: OrderGraph;
  /** For each node the search that last reached it, and by which edge from which node; -1 for a start. */
  readonly #reachedIn: Int32Array;
  readonly #edge: Int32Array;
  readonly #previous: Int32Array;
  /** The nodes that were reached with the same number of dependencies. */
  #near: number[] = [];
  #searches = 0;
  steps = 0;

  constructor(graph: OrderGraph) {
    this.#graph = graph;
    this.#reachedIn = new Int32Array(graph.size);
    this.#edge = new Int32Array(graph.size);
    this.#previous = new Int32Array(graph.size);
  }

  /** @param maxLength the maximum number of dependencies */
  from(start: number, most: number, isInside: Test, isEnd: Test): readonly Before[] | undefined {
    const { targets } = this.#graph;
    this.#searches++;
    this.#near = [];
    this.#reach(start, -1, -1);
    for (let length = 1; length <= most && this.#near.length > 0; length++) {
      const next = this.#completing(isInside);
      const last = next.find(([edge]) => isEnd(targets[edge]!));
      if (last !== undefined) return this.#ordersTo(...last);
      this.#near = [];
      for (const [edge, previous] of next) this.#reach(targets[edge]!, edge, previous);
    }
    return undefined;
  }

  /** The edges that complete one more dependency, each with its source node. Visits all nodes that lead to them. */
  #completing(isInside: Test): readonly Step[] {
    const { starts, targets, about } = this.#graph;
    const found: Step[] = [];
    for (const node of this.#near)
      for (let edge = starts[node]!; edge < starts[node + 1]!; edge++) {
        this.steps++;
        const target = targets[edge]!;
        if (!isInside(target)) continue;
        if (about(edge).reason === undefined) this.#reach(target, edge, node);
        else found.push([edge, node]);
      }
    return found;
  }

  #reach(node: number, edge: number, previous: number): void {
    if (this.#reachedIn[node] === this.#searches) return;
    this.#reachedIn[node] = this.#searches;
    this.#edge[node] = edge;
    this.#previous[node] = previous;
    this.#near.push(node);
  }

  /** The dependencies on the path to a node, followed by one more edge. */
  #ordersTo(end: number, last: number): readonly Before[] {
    const { about, transactions, targets } = this.#graph;
    const edges = [end];
    let node = last;
    for (; this.#edge[node]! >= 0; node = this.#previous[node]!) edges.push(this.#edge[node]!);
    let from = transactions[node]!;
    let append: Before['append'];
    return edges.reverse().flatMap((edge) => {
      const { reason, ...said } = about(edge);
      append = said.append ?? append;
      if (reason === undefined) return [];
      const order: Before = { from, to: transactions[targets[edge]!]!, reason, append };
      from = order.to;
      append = undefined;
      return order;
    });
  }
}

type Test = (node: number) => boolean;

type Step = readonly [edge: number, previous: number];
