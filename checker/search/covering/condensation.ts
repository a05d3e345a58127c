/**
 * Computes the strongly connected components of one process's graph of local states. The search for `network: 'any'` uses them to find the
 * messages to which the process can never react again.
 */

import { StrongComponents } from '../liveness/strong-components.ts';
import type { LocalGraph } from './local-graph.ts';

/** The strongly connected components of a subgraph, in reverse topological order. */
export interface Condensation {
  readonly components: readonly Component[];
  readonly componentOf: ReadonlyMap<number, number>;
}

interface Component {
  readonly nodes: readonly number[];
  /** The other components that its steps lead to. */
  readonly next: readonly number[];
  /** The length of the longest path to it. */
  depth: number;
}

/**
 * Condenses the steps between some nodes of one process, with any of some messages. Yields after each node, since this runs the handlers.
 */
export function* condense(
  graph: LocalGraph,
  nodes: readonly number[],
  messages: readonly number[],
): Generator<void, Condensation, void> {
  const indices = new Map(nodes.map((node, index) => [node, index]));
  const edges: (readonly number[])[] = [];
  for (const node of nodes) {
    const targets = new Set(graph.spontaneousSteps(node).map(({ to }) => to));
    for (const message of messages)
      for (const { to } of graph.deliveries(node, message)) targets.add(to);
    // With a loop at every node, a single node counts as a component too.
    edges.push([...targets.add(node)].flatMap((to) => indices.get(to) ?? []));
    yield;
  }
  const starts = new Int32Array(nodes.length + 1);
  for (const [index, { length }] of edges.entries()) starts[index + 1] = starts[index]! + length;
  const indexLists = new StrongComponents({
    size: nodes.length,
    offsets: starts,
    targets: Int32Array.from(edges.flat()),
  }).within(Int32Array.from(nodes.keys()), new Int32Array(nodes.length), 0);
  const componentOf = new Map(
    indexLists.flatMap((nodeIndices, component) =>
      Array.from(nodeIndices, (index) => [nodes[index]!, component] as const),
    ),
  );
  const components = indexLists.map((nodeIndices, component): Component => {
    const targets = [...nodeIndices].flatMap((index) => edges[index]!);
    const next = new Set(targets.map((index) => componentOf.get(nodes[index]!)!));
    next.delete(component);
    return { nodes: Array.from(nodeIndices, (index) => nodes[index]!), next: [...next], depth: 0 };
  });
  for (const { next, depth } of components.toReversed())
    for (const successor of next)
      components[successor]!.depth = Math.max(components[successor]!.depth, depth + 1);
  return { components, componentOf };
}
