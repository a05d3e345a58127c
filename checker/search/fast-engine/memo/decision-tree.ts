/**
 * The data structure that memoises a model function: a decision tree that branches on each value that the function read, with results at
 * its leaves. One entry thus serves all states that agree on those values, and the function rarely has to run. A component is an element of
 * the state vector, which holds the id of an interned value.
 */

import type { Components, SplitCollection } from './components.ts';
import { ensureLength, type GrowingInts, growingInts } from './growing-ints.ts';
import { internCounter } from './intern-counter.ts';
import * as pairTables from './pair-table.ts';

// Local constants are faster than imported bindings, which are resolved on every use.
const { findPair, pairTable, setPair } = pairTables;

/** A read of any further field counts as a read of the whole value. */
export const MAX_FIELDS = 62;

/** A read is a component and a field packed into one integer; field 0 is the whole component. */
const FIELDS = MAX_FIELDS + 2;

export const packRead = (component: number, field: number): number => component * FIELDS + field;

export const componentIn = (read: number): number => (read / FIELDS) | 0;
export const fieldIn = (read: number): number => read % FIELDS;

/** The result of a lookup that misses. */
export const MISS = -1;

/** An id that no read returns. */
const NO_ID = -2;

/**
 * The memo table of a pure function, stored as a decision tree over its read set. The first read is always the same, the second depends
 * only on the id that the first returned, and so on.
 */
export interface DecisionTree {
  /**
   * The node count, followed by two integers per node: its read (or -1 - result for a leaf), and the id that leads to the next node in the
   * array. A call appends its nodes consecutively, so most nodes need no other edge. Node 0 is the root.
   */
  readonly nodes: GrowingInts;
  /** The remaining edges, from (node, id) to a child. */
  readonly next: pairTables.PairTable;
  /** The number of components that any node reads, followed by those components. */
  readonly reads: GrowingInts;
  /** For each component, 1 if it is among `reads`. */
  readonly isRead: GrowingInts;
  /** The nodes of the only entry that has ever been dropped, as a string; undefined if there is none. */
  dropped: string | undefined;
  /** Whether the function may depend on values that vary, although the entries do not show it. */
  mayVary: boolean;
  /** The split collections that the function has used. */
  readonly splits: Set<SplitCollection>;
}

export const createDecisionTree = (): DecisionTree => ({
  nodes: growingInts(1 << 4),
  next: pairTable(),
  reads: growingInts(1 << 3),
  isRead: growingInts(1 << 3),
  dropped: undefined,
  mayVary: false,
  splits: new Set(),
});

/** Drops all entries, but keeps the list of components that were read. */
export function clearTree(tree: DecisionTree): void {
  const { nodes, next } = tree;
  if (hasSingleEntry(tree)) tree.dropped = nodesIn(tree).join();
  else tree.mayVary = true;
  nodes.data[0] = 0;
  next.size = 0;
  next.rows.data = pairTable().rows.data;
}

/** Returns the memoised result for a state, or a negative number on a miss. */
export function lookUp(tree: DecisionTree, components: Components, state: Int32Array): number {
  const nodes = tree.nodes.data;
  if (nodes[0] === 0) return MISS;
  let node = 0;
  for (;;) {
    const read = nodes[1 + 2 * node]!;
    if (read < 0) return -1 - read;
    const id = idOfRead(components, state, read);
    if (id < 0) return MISS;
    node = childOf(tree, node, id);
    if (node < 0) return MISS;
  }
}

/** Follows the edge for an id. Returns -1 if there is none. */
const childOf = ({ nodes, next }: DecisionTree, node: number, id: number): number =>
  nodes.data[2 + 2 * node] === id ? node + 1 : findPair(next, node, id);

export const sizeOf = ({ nodes }: DecisionTree): number => nodes.data[0]!;

/** Like `lookUp`, but also visits the read set of the result, in order. */
export function lookUpVisiting(
  tree: DecisionTree,
  components: Components,
  state: Int32Array,
  visit: (component: number, field: number) => void,
): number {
  const nodes = tree.nodes.data;
  let node = nodes[0] === 0 ? -1 : 0;
  while (node >= 0) {
    const read = nodes[1 + 2 * node]!;
    if (read < 0) return -1 - read;
    visit(componentIn(read), fieldIn(read));
    node = childOf(tree, node, idOfRead(components, state, read));
  }
  return MISS;
}

/** The id that a read returns, or a negative number if the field has not been interned yet. */
export function idOfRead(components: Components, state: Int32Array, read: number): number {
  const field = read % FIELDS;
  const id = components.idOf(state, 0, (read / FIELDS) | 0);
  return field === 0 ? id : components.fieldOf(id, field);
}

/** Whether the function has read the same values in every call. */
export function hasSingleEntry(tree: DecisionTree): boolean {
  if (tree.mayVary || [...tree.splits].some(({ mayVary }) => mayVary)) return false;
  const nodes = nodesIn(tree);
  const leaves = nodes.filter((read, index) => index % 2 === 0 && read < 0).length;
  return leaves === 1 && (tree.dropped === undefined || tree.dropped === nodes.join());
}

const nodesIn = ({ nodes: { data } }: DecisionTree): Int32Array =>
  data.subarray(1, 1 + 2 * data[0]!);

export const componentsReadBy = ({ reads: { data } }: DecisionTree): readonly number[] => [
  ...data.subarray(1, 1 + data[0]!),
];

/** Whether a tree reads no other components than these. */
export function readsOnly({ reads: { data } }: DecisionTree, components: ReadonlySet<number>) {
  for (let index = 1; index <= data[0]!; index++) if (!components.has(data[index]!)) return false;
  return true;
}

export const countComponentsReadBy = ({ reads: { data } }: DecisionTree): number => data[0]!;

/**
 * Adds an entry with the reads and the result of one call. The reads that the tree already has for this state come first. A pure function
 * repeats them, unless it caches a constant of the model and so reads less in later calls; the extra dependency is harmless.
 * @param idOf returns the id for any read
 */
export function addEntry(
  tree: DecisionTree,
  reads: readonly number[],
  idOf: (read: number) => number,
  result: number,
): void {
  const { nodes } = tree;
  const knownReads: number[] = [];
  let node = -1;
  let id = 0;
  for (let child = nodes.data[0]! === 0 ? -1 : 0; child >= 0; child = childOf(tree, node, id)) {
    node = child;
    const read = nodes.data[1 + 2 * node]!;
    if (read < 0) return;
    id = idOf(read);
    knownReads.push(read);
  }
  // The purity checks wrap `includes` during a search, which makes it slow. A pure function repeats the known reads in their order.
  const newReads = knownReads.every((read, index) => reads[index] === read)
    ? reads.slice(knownReads.length)
    : reads.filter((read) => !knownReads.includes(read));
  recordReads(tree, newReads);
  for (const read of newReads) {
    node = addChild(tree, node, id, read);
    id = idOf(read);
  }
  addChild(tree, node, id, -1 - result);
}

/** Records the components that a call has read, without adding an entry. */
export function recordReads(tree: DecisionTree, reads: readonly number[]): void {
  for (const read of reads) addRead(tree, componentIn(read));
}

function addRead({ reads, isRead }: DecisionTree, component: number): void {
  ensureLength(isRead, component + 1);
  if (isRead.data[component] === 1) return;
  isRead.data[component] = 1;
  const count = reads.data[0]!;
  ensureLength(reads, count + 2);
  reads.data[1 + count] = component;
  reads.data[0] = count + 1;
}

/** Adds the child of `node` for `id`, or the root if `node` is negative. */
function addChild(tree: DecisionTree, node: number, id: number, read: number): number {
  const added = addNode(tree.nodes, read);
  internCounter.count++;
  if (node < 0) return added;
  if (added === node + 1) tree.nodes.data[2 + 2 * node] = id;
  else setPair(tree.next, node, id, added);
  return added;
}

function addNode(nodes: GrowingInts, read: number): number {
  const number = nodes.data[0]!;
  ensureLength(nodes, 2 * number + 3);
  nodes.data[1 + 2 * number] = read;
  nodes.data[2 + 2 * number] = NO_ID;
  nodes.data[0] = number + 1;
  return number;
}
