import type { Graph } from './graph.ts';

type Edges = Pick<Graph, 'size' | 'offsets' | 'targets'>;

/** Replaces the index of a state whose component is complete. It is larger than any index. */
const DONE = 0x7fffffff;

/**
 * Finds the strongly connected components of subgraphs (Tarjan, "Depth-First Search and Linear Graph Algorithms",
 * 1972), without recursion, so the depth of the graph is not limited. The liveness search looks for fair cycles in them.
 */
export class StrongComponents {
  readonly #graph: Edges;
  /** For each state the order in which the search visited it, from 1; 0 before, DONE after. */
  readonly #index: Int32Array;
  /** For each state the lowest index of its component that is known so far. */
  readonly #low: Int32Array;
  /** For each state its next transition to follow. */
  readonly #next: Int32Array;
  /** The visited states whose components are not complete. */
  readonly #stack: Int32Array;
  /** The path of the search. */
  readonly #path: Int32Array;
  #stackSize = 0;
  #pathLength = 0;
  #lastIndex = 0;

  constructor(graph: Edges) {
    this.#graph = graph;
    this.#index = new Int32Array(graph.size);
    this.#low = new Int32Array(graph.size);
    this.#next = new Int32Array(graph.size);
    this.#stack = new Int32Array(graph.size);
    this.#path = new Int32Array(graph.size);
  }

  /**
   * The components of a subgraph that have a cycle: more than one state, or a transition from a state to itself. Each comes after all that it leads to.
   *
   * @param states the states of the subgraph
   * @param subgraphOf for each state of the graph the id of its subgraph
   */
  within(states: Int32Array, subgraphOf: Int32Array, id: number): readonly Int32Array[] {
    const found: Int32Array[] = [];
    for (const state of states) this.#index[state] = 0;
    this.#lastIndex = 0;
    for (const state of states) {
      if (this.#index[state] !== 0) continue;
      this.#visit(state);
      while (this.#pathLength > 0) this.#step(subgraphOf, id, found);
    }
    return found;
  }

  #visit(state: number): void {
    this.#lastIndex++;
    this.#index[state] = this.#lastIndex;
    this.#low[state] = this.#lastIndex;
    this.#next[state] = this.#graph.offsets[state]!;
    this.#stack[this.#stackSize++] = state;
    this.#path[this.#pathLength++] = state;
  }

  /** Follows one transition of the last state of the path, or leaves that state. */
  #step(subgraphOf: Int32Array, id: number, found: Int32Array[]): void {
    const { offsets, targets } = this.#graph;
    const state = this.#path[this.#pathLength - 1]!;
    const edge = this.#next[state]!++;
    if (edge >= offsets[state + 1]!) {
      this.#leave(state, found);
      return;
    }
    const target = targets[edge]!;
    if (target < 0 || subgraphOf[target] !== id) return;
    const index = this.#index[target]!;
    if (index === 0) this.#visit(target);
    else if (index < this.#low[state]!) this.#low[state] = index;
  }

  #leave(state: number, found: Int32Array[]): void {
    const low = this.#low[state]!;
    this.#pathLength--;
    if (this.#pathLength > 0) {
      const parent = this.#path[this.#pathLength - 1]!;
      if (low < this.#low[parent]!) this.#low[parent] = low;
    }
    if (low !== this.#index[state]) return;
    const end = this.#stackSize;
    do {
      this.#stackSize--;
      this.#index[this.#stack[this.#stackSize]!] = DONE;
    } while (this.#stack[this.#stackSize] !== state);
    if (end - this.#stackSize > 1 || this.#hasLoop(state))
      found.push(this.#stack.slice(this.#stackSize, end));
  }

  /** Whether a state has a transition to itself; with normalised rising numbers, one that only raises them. */
  #hasLoop(state: number): boolean {
    const { offsets, targets } = this.#graph;
    for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++)
      if (targets[edge] === state) return true;
    return false;
  }
}
