/** The nodes of a graph that lie on a cycle. Applied to a wait-for graph, it finds the connections that are deadlocked in a real server. */
export function nodesOnCycles<Node>(
  nodes: readonly Node[],
  successors: (node: Node) => readonly Node[],
): readonly Node[] {
  return nodes.filter((start) => {
    const reached = new Set(successors(start));
    for (const node of reached) for (const next of successors(node)) reached.add(next);
    return reached.has(start);
  });
}
