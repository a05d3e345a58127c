/** Builds the dependency graph of a list-append history (Adya's direct serialization graph), whose cycles are isolation anomalies. */

import type { Graph } from '../../search/liveness/graph.ts';
import type { Append } from './lists.ts';
import type { RecordedTransaction } from './transaction.ts';
import type { Dependency, OrderedList } from './version-order.ts';

/** Selects the dependencies of a graph: those that every isolation level respects, or also those of the stronger levels. */
type GraphLevel = 'all levels' | 'snapshots' | 'serial';

/**
 * A transaction that read a list comes after all whose appends it read, and before all others that append to it. An edge for each such pair
 * would be too many, so the positions of a list are nodes too. A path from one transaction through positions to the next is one dependency.
 */
export interface DependencyGraph extends Graph {
  /**
   * The transaction of each node, or -1. With `snapshots` a transaction has two nodes, because it reads at one moment and appends at
   * another.
   */
  readonly transactions: Int32Array;
  /** The information that an edge contributes to its dependency. */
  infoOf(edge: number): Partial<Dependency>;
}

class GraphBuilder {
  readonly #ends: (readonly [from: number, to: number])[] = [];
  readonly #info: Partial<Dependency>[] = [];

  add(from: number, to: number, info: Partial<Dependency> = {}): void {
    this.#ends.push([from, to]);
    this.#info.push(info);
  }

  build(transactions: Int32Array): DependencyGraph {
    const size = transactions.length;
    const offsets = new Int32Array(size + 1);
    for (const [from] of this.#ends) offsets[from + 1]!++;
    for (let node = 0; node < size; node++) offsets[node + 1]! += offsets[node]!;
    const next = offsets.slice();
    const targets = new Int32Array(this.#ends.length);
    const labels = new Int32Array(this.#ends.length);
    for (const [label, [from, to]] of this.#ends.entries()) {
      const edge = next[from]!++;
      targets[edge] = to;
      labels[edge] = label;
    }
    const infoOf = (edge: number) => this.#info[labels[edge]!]!;
    return {
      size,
      roots: new Int32Array(0),
      offsets,
      targets,
      labels,
      transactions,
      infoOf,
    };
  }
}

/** @param extraEdges dependencies that are assumed in addition */
export function buildGraph(
  history: readonly RecordedTransaction[],
  lists: readonly OrderedList[],
  level: GraphLevel,
  extraEdges: readonly Dependency[] = [],
): DependencyGraph {
  const edges = new GraphBuilder();
  const nodesPerTxn = level === 'snapshots' ? 2 : 1;
  const readNode = (txn: number) => nodesPerTxn * txn;
  const appendNode = (txn: number) => nodesPerTxn * txn + nodesPerTxn - 1;
  let size = nodesPerTxn * history.length;
  if (nodesPerTxn === 2)
    for (const txn of history.keys()) edges.add(readNode(txn), appendNode(txn));
  for (const list of lists) {
    const reads = list.reads.filter(
      ({ isLast: isFinalRead }) => isFinalRead || level !== 'all levels',
    );
    addWriteDependencies(edges, list, { readNode, appendNode, first: size });
    size += list.order.length;
    addAntiDependencies(edges, { ...list, reads }, { readNode, appendNode, first: size });
    size += list.order.length + 1;
  }
  // Every committed transaction ended before the final reads.
  const end = size++;
  for (const [txn, { answers: responses, isLast: isFinalRead }] of history.entries())
    if (isFinalRead) edges.add(end, readNode(txn), { reason: 'real-time' });
    else if (responses) edges.add(appendNode(txn), end);
  for (const { from, to, ...info } of extraEdges) edges.add(appendNode(from), readNode(to), info);
  const transactions = Int32Array.from({ length: size }, (_, node) =>
    node < nodesPerTxn * history.length ? Math.floor(node / nodesPerTxn) : -1,
  );
  return edges.build(transactions);
}

/** The nodes for a list. */
interface Nodes {
  readonly readNode: (txn: number) => number;
  readonly appendNode: (txn: number) => number;
  /** The node of its first position; the others follow. */
  readonly first: number;
}

/**
 * Adds write-read and write-write dependencies: an appender precedes all transactions that read its value or append later. Each position
 * stands for the appends up to it.
 */
function addWriteDependencies(
  edges: GraphBuilder,
  { order, unread, reads }: OrderedList,
  { readNode, appendNode, first }: Nodes,
): void {
  /** Adds an edge from the last position before `length` that another transaction appended. */
  const addFrom = (length: number, txn: number, append?: Append) => {
    let position = length - 1;
    while (order[position]?.txn === txn) position--;
    if (position < 0) return;
    // If no read shows the order, it is inferred: the first transaction had read the list without the other's append.
    const reason = order[position]?.reader === undefined ? 'inferred write-write' : 'write-write';
    edges.add(
      first + position,
      readNode(txn),
      append ? { reason, append } : { reason: 'write-read' },
    );
  };
  for (const [position, append] of order.entries()) {
    edges.add(appendNode(append.txn), first + position, { append });
    if (position > 0) edges.add(first + position - 1, first + position);
    addFrom(position, append.txn, append);
  }
  for (const append of unread) addFrom(order.length, append.txn, append);
  for (const { values, txn } of reads) addFrom(values.length, txn);
}

/**
 * Adds read-write anti-dependencies: a reader precedes all transactions whose appends it missed. Each position stands for the appends from
 * there on, and the last one for those that were never read.
 */
function addAntiDependencies(
  edges: GraphBuilder,
  { order, unread, reads }: OrderedList,
  { readNode, appendNode, first }: Nodes,
): void {
  const addTo = (append: Append, position: number) =>
    edges.add(first + position, appendNode(append.txn), { reason: 'read-write', append });
  for (const [position, append] of order.entries()) {
    addTo(append, position);
    edges.add(first + position, first + position + 1);
  }
  for (const append of unread) addTo(append, order.length);
  for (const { values, txn } of reads) {
    let position = values.length;
    while (order[position]?.txn === txn) position++;
    edges.add(readNode(txn), first + position);
  }
}
