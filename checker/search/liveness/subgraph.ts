import type { Graph } from './graph.ts';
import type { Obligation } from './obligation.ts';
import { type GraphPath, ShortestPaths } from './shortest-paths.ts';

/** The subgraph in which an execution may violate a liveness obligation. The search for fair cycles is restricted to it. */
export interface Subgraph {
  /** The states in which a violating execution may stay forever, nearest first. */
  readonly states: Int32Array;
  /** The states in which the obligation may be pending: triggered and not yet met. */
  readonly pending: Int32Array;
  /** The path of a violating execution to one of `states`, from a reachable state. */
  pathTo(state: number): GraphPath;
}

/**
 * Computes the subgraph for an obligation. For `eventually`, it has the states of executions that have not met it since their start. For
 * `leads-to`, it has those that have not met it since it was triggered; if no state triggers it, all states count as pending, since a bound
 * may have pruned one that does. The other obligations are pending in all states, since no finite prefix settles them.
 */
export function subgraphFor(graph: Graph, obligation: Obligation): Subgraph {
  const { operator, isMet, isTriggered, isEverTriggered } = obligation;
  const allStates = new Int32Array(graph.size).map((_, state) => state);
  const isUnmet = (state: number) => !isMet(state);
  const pathTo = (state: number): GraphPath => ({ source: state, stem: [] });
  const unmetSince = (sources: Int32Array): Subgraph => {
    const paths = new ShortestPaths(graph);
    const states = paths.reachable(sources.filter(isUnmet), isUnmet);
    return { states, pending: states, pathTo: (state) => paths.pathTo(state) };
  };
  switch (operator) {
    case 'eventually':
      return unmetSince(graph.roots);
    case 'leads-to':
      return isEverTriggered
        ? unmetSince(allStates.filter(isTriggered))
        : { states: new Int32Array(0), pending: allStates, pathTo };
    case 'always-eventually':
      return { states: allStates.filter(isUnmet), pending: allStates, pathTo };
    case 'eventually-always':
      return { states: allStates, pending: allStates, pathTo };
  }
}
