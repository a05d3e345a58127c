/** Builds the dependency graph of a list-append history (Adya's direct serialization graph), whose cycles are isolation anomalies. */

import type { Graph } from '../../search/liveness/graph.ts';
import type { Append } from './lists.ts';
import type { Before, OrderedList } from './orders.ts';
import type { RecordedTransaction } from './transaction.ts';

/** Selects the dependencies of a graph: those that every isolation level respects, or also those of the stronger levels. */
export type Demands = 'all levels' | 'snapshots' | 'serial';

/**
 * A transaction that read a list comes after all whose appends it read, and before all others that append to it. An edge for each such pair
 * would be too many, so the positions of a list are nodes too. A path from one transaction through positions to the next is one dependency.
 */
export interface OrderGraph extends Graph {
  /**
   * The transaction of each node, or -1. With `snapshots` a transaction has two nodes, because it reads at one moment and appends at
   * another.
   */
  readonly transactions: Int32Array;
  /** The information that an edge contributes to its dependency. */
  about(edge: number): Partial<Before>;
}

class Edges {
  readonly #ends: (readonly [from: number, to: number])[] = [];
  readonly #about: Partial<Before>[] = [];

  add(from: number, to: number, about: Partial<Before> = {}): void {
    this.#ends.push([from, to]);
    this.#about.push(about);
  }

  graphOf(transactions: Int32Array): OrderGraph {
    const size = transactions.length;
    const starts = new Int32Array(size + 1);
    for (const [from] of this.#ends) starts[from + 1]!++;
    for (let node = 0; node < size; node++) starts[node + 1]! += starts[node]!;
    const next = starts.slice();
    const targets = new Int32Array(this.#ends.length);
    const labels = new Int32Array(this.#ends.length);
    for (const [label, [from, to]] of this.#ends.entries()) {
      const edge = next[from]!++;
      targets[edge] = to;
      labels[edge] = label;
    }
    const about = (edge: number) => this.#about[labels[edge]!]!;
    return { size, roots: new Int32Array(0), starts, targets, labels, transactions, about };
  }
}

/** @param assumed additional dependencies */
export function orderGraph(
  history: readonly RecordedTransaction[],
  lists: readonly OrderedList[],
  demands: Demands,
  more: readonly Before[] = [],
): OrderGraph {
  const edges = new Edges();
  const moments = demands === 'snapshots' ? 2 : 1;
  const readOf = (by: number) => moments * by;
  const appendOf = (by: number) => moments * by + moments - 1;
  let size = moments * history.length;
  if (moments === 2) for (const by of history.keys()) edges.add(readOf(by), appendOf(by));
  for (const list of lists) {
    const reads = list.reads.filter(({ isLast }) => isLast || demands !== 'all levels');
    addAppends(edges, list, { readOf, appendOf, first: size });
    size += list.order.length;
    addUnseen(edges, { ...list, reads }, { readOf, appendOf, first: size });
    size += list.order.length + 1;
  }
  // Every committed transaction ended before the final reads.
  const end = size++;
  for (const [by, { answers, isLast }] of history.entries())
    if (isLast) edges.add(end, readOf(by), { reason: 'ended before' });
    else if (answers) edges.add(appendOf(by), end);
  for (const { from, to, ...about } of more) edges.add(appendOf(from), readOf(to), about);
  const transactions = Int32Array.from({ length: size }, (_, node) =>
    node < moments * history.length ? Math.floor(node / moments) : -1,
  );
  return edges.graphOf(transactions);
}

/** The nodes for a list. */
interface Nodes {
  readonly readOf: (by: number) => number;
  readonly appendOf: (by: number) => number;
  /** The node of its first position; the others follow. */
  readonly first: number;
}

/**
 * Adds write-read and write-write dependencies: an appender precedes all transactions that read its value or append later. Each position
 * stands for the appends up to it.
 */
function addAppends(edges: Edges, list: OrderedList, { readOf, appendOf, first }: Nodes): void {
  const { order, unread, reads } = list;
  /** Adds an edge from the last position before `length` that another transaction appended. */
  const addFrom = (length: number, by: number, append?: Append) => {
    let place = length - 1;
    while (order[place]?.by === by) place--;
    if (place < 0) return;
    // No read shows the order, but the first transaction had read the list without the other's append.
    const reason = order[place]?.reader === undefined ? 'appended without' : 'appended before';
    edges.add(first + place, readOf(by), append ? { reason, append } : { reason: 'read by' });
  };
  for (const [place, append] of order.entries()) {
    edges.add(appendOf(append.by), first + place, { append });
    if (place > 0) edges.add(first + place - 1, first + place);
    addFrom(place, append.by, append);
  }
  for (const append of unread) addFrom(order.length, append.by, append);
  for (const { values, by } of reads) addFrom(values.length, by);
}

/**
 * Adds read-write anti-dependencies: a reader precedes all transactions whose appends it missed. Each position stands for the appends from
 * there on, and the last one for those that were never read.
 */
function addUnseen(edges: Edges, list: OrderedList, { readOf, appendOf, first }: Nodes): void {
  const { order, unread, reads } = list;
  const addTo = (append: Append, place: number) =>
    edges.add(first + place, appendOf(append.by), { reason: 'did not see', append });
  for (const [place, append] of order.entries()) {
    addTo(append, place);
    edges.add(first + place, first + place + 1);
  }
  for (const append of unread) addTo(append, order.length);
  for (const { values, by } of reads) {
    let place = values.length;
    while (order[place]?.by === by) place++;
    edges.add(readOf(by), first + place);
  }
}
