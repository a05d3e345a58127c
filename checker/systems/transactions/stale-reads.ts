import { shortest } from './cycles.ts';
import type { Anomaly } from './levels.ts';
import type { OrderGraph } from './order-graph.ts';
import { lateProof } from './proof.ts';
import type { RecordedTransaction } from './transaction.ts';

/**
 * Checks a serializable history for strict serializability: finds a transaction that must precede another although it began after the other
 * had ended. Returns undefined if all dependencies agree with real time.
 * @param graph must be acyclic
 */
export function againstTime(
  history: readonly RecordedTransaction[],
  graph: OrderGraph,
): Anomaly | undefined {
  const { size, starts, targets } = graph;
  const waiting = new Int32Array(size);
  for (const target of targets) waiting[target]!++;
  const ready = [...waiting.keys()].filter((at) => waiting[at] === 0);
  // For each node, the transaction that began last among itself and all its predecessors.
  const latest = Int32Array.from({ length: size }, (_, at) => at);
  const beginOf = (at: number) => history[at]?.from ?? Number.NEGATIVE_INFINITY;
  const hadEnded = (at: number, other: number) =>
    (history[at]?.to ?? Number.POSITIVE_INFINITY) < beginOf(other);
  for (const at of ready)
    for (let edge = starts[at]!; edge < starts[at + 1]!; edge++) {
      const target = targets[edge]!;
      if (beginOf(latest[at]!) > beginOf(latest[target]!)) latest[target] = latest[at]!;
      waiting[target]!--;
      if (waiting[target] === 0) ready.push(target);
    }
  const late = latest.filter((one, at) => hadEnded(at, one));
  const orders = shortest(graph, [...new Set(late)], () => true, hadEnded);
  return orders && lateProof(orders);
}
