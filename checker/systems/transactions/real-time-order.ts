import { findShortestPath } from './cycles.ts';
import type { DependencyGraph } from './dependency-graph.ts';
import { explainRealTimeViolation } from './explain-cycle.ts';
import type { Anomaly } from './levels.ts';
import type { RecordedTransaction } from './transaction.ts';

/**
 * Checks a serializable history for strict serializability: finds a transaction that must precede another although it began after the other
 * had ended. Returns undefined if all dependencies agree with real time.
 * @param graph must be acyclic
 */
export function findRealTimeViolation(
  history: readonly RecordedTransaction[],
  graph: DependencyGraph,
): Anomaly | undefined {
  const { size, offsets, targets } = graph;
  const inDegree = new Int32Array(size);
  for (const target of targets) inDegree[target]!++;
  const ready = [...inDegree.keys()].filter((node) => inDegree[node] === 0);
  // For each node, the transaction that began last among itself and all its predecessors.
  const latest = Int32Array.from({ length: size }, (_, node) => node);
  const startTime = (node: number) => history[node]?.from ?? Number.NEGATIVE_INFINITY;
  const hadEnded = (node: number, other: number) =>
    (history[node]?.to ?? Number.POSITIVE_INFINITY) < startTime(other);
  for (const node of ready)
    for (let edge = offsets[node]!; edge < offsets[node + 1]!; edge++) {
      const target = targets[edge]!;
      if (startTime(latest[node]!) > startTime(latest[target]!)) latest[target] = latest[node]!;
      inDegree[target]!--;
      if (inDegree[target] === 0) ready.push(target);
    }
  const violators = latest.filter((transaction, node) => hadEnded(node, transaction));
  const path = findShortestPath(graph, [...new Set(violators)], () => true, hadEnded);
  return path && explainRealTimeViolation(path);
}
