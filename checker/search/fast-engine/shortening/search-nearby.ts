/** One stage of shortening a counterexample: a search for shortcuts among the states near the current trace. */

import type { BestTrace } from './best-trace.ts';
import { isReachedBy } from './goals.ts';
import { type ReplayableStep, withSource } from './step-matcher.ts';

interface Node {
  readonly state: Int32Array;
  readonly depth: number;
  /** The number of steps since the last state that is on the trace. */
  readonly distance: number;
  readonly from: { readonly node: Node; readonly step: ReplayableStep } | undefined;
}

/**
 * Looks for shortcuts and for nearer goals by breadth-first searches that stay within a growing distance of the trace. This is plan
 * neighbourhood graph search (Nakhost and Müller, 2010).
 * @returns whether the last search excluded no state by its distance, so that the trace is a shortest one
 */
export function searchNearby(trace: BestTrace): boolean {
  for (let radius = 1; trace.workLeft > 0; radius += Math.ceil(radius / 2))
    if (searchWithin(trace, radius)) return true;
  return false;
}

/** Once the budget is spent, only the states of the trace are expanded, which keeps the shortcuts found so far. */
function searchWithin(trace: BestTrace, radius: number): boolean {
  const queue = new Queue(trace);
  let isExhaustive = true;
  for (const node of queue.nodes) {
    if (node.distance > (trace.workLeft > 0 ? radius : 0)) {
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
    const from = { node, step: withSource(node.state, step) };
    if (isReachedBy(goal, node.state, step)) return { ...node, state: step.state, from };
    graph.work++;
    queue.add(step.state, from);
  }
  return undefined;
}

function adopt(trace: BestTrace, end: Node): void {
  const steps: ReplayableStep[] = [];
  let node = end;
  for (; node.from !== undefined; node = node.from.node) steps.push(node.from.step);
  trace.start = node.state;
  trace.steps = steps.reverse();
}

/** The states that a search has seen, in breadth-first order from the initial states. */
class Queue {
  readonly nodes: Node[] = [];
  readonly #visited = new Set<string>();
  readonly #onTrace: ReadonlySet<string>;

  constructor({ graph, start, steps }: BestTrace) {
    this.#onTrace = new Set([start.join(), ...steps.map(({ state }) => state.join())]);
    for (const state of [start, ...graph.compiled.initial]) this.add(state);
    graph.work += this.nodes.length;
  }

  add(state: Int32Array, from?: Node['from']): void {
    const key = state.join();
    if (this.#visited.has(key)) return;
    this.#visited.add(key);
    const distance = this.#onTrace.has(key) ? 0 : 1 + (from?.node.distance ?? 0);
    this.nodes.push({ state, depth: from ? from.node.depth + 1 : 0, distance, from });
  }
}
