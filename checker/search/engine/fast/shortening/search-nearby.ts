/**
 * One stage of shortening a counterexample: a search for shortcuts among the states near the current trace. A move is a step with its
 * source state.
 */

import type { BestTrace } from './best-trace.ts';
import { isReachedBy } from './goals.ts';
import { moveOf, type ReplayableStep } from './moves.ts';

interface Node {
  readonly state: Int32Array;
  readonly depth: number;
  /** The number of steps since the last state that is on the trace. */
  readonly detour: number;
  readonly from: { readonly node: Node; readonly move: ReplayableStep } | undefined;
}

/**
 * Looks for shortcuts and for nearer goals by breadth-first searches that stay within a growing distance of the trace. This is plan
 * neighbourhood graph search (Nakhost and Müller, 2010).
 * @returns whether the last search excluded no state by its distance, so that the trace is a shortest one
 */
export function searchNearby(trace: BestTrace): boolean {
  for (let radius = 1; trace.effortLeft > 0; radius += Math.ceil(radius / 2))
    if (searchWithin(trace, radius)) return true;
  return false;
}

/** Once the effort (the budget of work) is spent, only the states of the trace are expanded, which keeps the shortcuts found so far. */
function searchWithin(trace: BestTrace, radius: number): boolean {
  const queue = new Queue(trace);
  let isExhaustive = true;
  for (const node of queue.nodes) {
    if (node.detour > (trace.effortLeft > 0 ? radius : 0)) {
      isExhaustive = false;
      continue;
    }
    const end = visit(trace, node, queue);
    if (end === undefined) continue;
    adopt(trace, end);
    break;
  }
  return isExhaustive;
}

/** Queues the successors of a node, unless they are too deep to be of use. Returns the end of a shorter trace if it finds one. */
function visit({ graph, goal, steps }: BestTrace, node: Node, queue: Queue): Node | undefined {
  if (node.depth === 0 && goal.isState(node.state)) return node;
  if (node.depth + 1 >= steps.length) return undefined;
  for (const step of graph.expand(node.state).steps) {
    const from = { node, move: moveOf(node.state, step) };
    if (isReachedBy(goal, node.state, step)) return { ...node, state: step.state, from };
    graph.effort++;
    queue.add(step.state, from);
  }
  return undefined;
}

function adopt(trace: BestTrace, end: Node): void {
  const moves: ReplayableStep[] = [];
  let node = end;
  for (; node.from !== undefined; node = node.from.node) moves.push(node.from.move);
  trace.start = node.state;
  trace.steps = moves.reverse();
}

/** The states that a search has seen, in breadth-first order from the initial states. */
class Queue {
  readonly nodes: Node[] = [];
  readonly #visited = new Set<string>();
  readonly #onTrace: ReadonlySet<string>;

  constructor({ graph, start, steps }: BestTrace) {
    this.#onTrace = new Set([start.join(), ...steps.map(({ state }) => state.join())]);
    for (const state of [start, ...graph.compiled.initial]) this.add(state);
    graph.effort += this.nodes.length;
  }

  add(state: Int32Array, from?: Node['from']): void {
    const key = state.join();
    if (this.#visited.has(key)) return;
    this.#visited.add(key);
    const detour = this.#onTrace.has(key) ? 0 : 1 + (from?.node.detour ?? 0);
    this.nodes.push({ state, depth: from ? from.node.depth + 1 : 0, detour, from });
  }
}
