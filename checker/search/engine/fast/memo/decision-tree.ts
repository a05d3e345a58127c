import type { Components } from './components.ts';
import { type GrowingInts, growingInts, widen } from './growing-ints.ts';
import { internCounter } from './intern-counter.ts';
import * as pairTables from './pair-table.ts';

// Module constants: an imported binding would be read anew each time.
const { findPair, pairTable, setPair } = pairTables;

/** Reading a field beyond this many counts as reading the whole value. */
export const MOST_FIELDS = 62;

/** A read is a component and a field packed into one integer; field 0 is the whole component. */
const FIELDS = MOST_FIELDS + 2;

export const readOf = (component: number, field: number): number => component * FIELDS + field;

export const componentIn = (read: number): number => (read / FIELDS) | 0;
export const fieldIn = (read: number): number => read % FIELDS;

/** The answer where the tree has none yet. */
export const UNDECIDED = -1;

/** No read finds it. */
const NO_ID = -2;

/**
 * A memoised pure function of a state, as a decision tree over what it reads. The first read is always the same, the second depends only on
 * the id found by the first, and so on.
 */
export interface DecisionTree {
  /**
   * The number of nodes; then two integers for each node: its read, or -1 - answer for a leaf, and the id that leads to the node right after it.
   * A run adds its nodes one after the other, so most nodes need no other way on. The first node is the root.
   */
  readonly nodes: GrowingInts;
  /** From (node, id that it reads) to the next node, for the other ids. */
  readonly next: pairTables.PairTable;
  /** The number of components that any node reads; then which. */
  readonly reads: GrowingInts;
  wasCleared: boolean;
}

export const decisionTree = (): DecisionTree => ({
  nodes: growingInts(1 << 4),
  next: pairTable(),
  reads: growingInts(1 << 3),
  wasCleared: false,
});

/** Forgets all answers, but not which components were read. */
export function clearTree(tree: DecisionTree): void {
  const { nodes, next } = tree;
  tree.wasCleared = true;
  nodes.data[0] = 0;
  next.size = 0;
  next.rows.data = pairTable().rows.data;
}

/** The answer for a state, or UNDECIDED. */
export function decide(tree: DecisionTree, components: Components, state: Int32Array): number {
  const nodes = tree.nodes.data;
  if (nodes[0] === 0) return UNDECIDED;
  let node = 0;
  for (;;) {
    const read = nodes[1 + 2 * node]!;
    if (read < 0) return -1 - read;
    const id = idOfRead(components, state, read);
    if (id < 0) return UNDECIDED;
    node = childOf(tree, node, id);
    if (node < 0) return UNDECIDED;
  }
}

/** The node after another by an id; -1 if there is none. */
const childOf = ({ nodes, next }: DecisionTree, node: number, id: number): number =>
  nodes.data[2 + 2 * node] === id ? node + 1 : findPair(next, node, id);

/** The number of nodes. */
export const sizeOf = ({ nodes }: DecisionTree): number => nodes.data[0]!;

/** As `decide`, and visits the reads that the answer depends on, in order. */
export function decideVisiting(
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
  return UNDECIDED;
}

/** The id found by a read; negative if it is not stored yet. */
export function idOfRead(components: Components, state: Int32Array, read: number): number {
  const field = read % FIELDS;
  const id = components.idOf(state, 0, (read / FIELDS) | 0);
  return field === 0 ? id : components.fieldOf(id, field);
}

/** Whether the function has read the same values in every call. */
export const hasOneResult = ({ nodes: { data }, wasCleared }: DecisionTree): boolean =>
  !wasCleared &&
  data.subarray(1, 1 + 2 * data[0]!).filter((read, at) => at % 2 === 0 && read < 0).length === 1;

/** The components that a tree reads. */
export const componentsReadBy = ({ reads: { data } }: DecisionTree): readonly number[] => [
  ...data.subarray(1, 1 + data[0]!),
];

/** Whether a tree reads no other components than these. */
export function readsOnly({ reads: { data } }: DecisionTree, components: ReadonlySet<number>) {
  for (let at = 1; at <= data[0]!; at++) if (!components.has(data[at]!)) return false;
  return true;
}

export const countOfComponentsReadBy = ({ reads: { data } }: DecisionTree): number => data[0]!;

/**
 * Adds one run of the function: its reads in order, and its answer. First come the reads that the tree already has for the
 * same state: a pure function makes the same next read after the same reads, except one that caches a constant of the model. It
 * reads less in later runs, and an extra dependency is harmless.
 * @param idOf the id that any read finds
 */
export function growTree(
  tree: DecisionTree,
  reads: readonly number[],
  idOf: (read: number) => number,
  answer: number,
): void {
  const { nodes } = tree;
  const knownReads: number[] = [];
  let node = -1;
  let id = 0;
  for (let known = nodes.data[0]! === 0 ? -1 : 0; known >= 0; known = childOf(tree, node, id)) {
    node = known;
    const read = nodes.data[1 + 2 * node]!;
    if (read < 0) return;
    id = idOf(read);
    knownReads.push(read);
  }
  const others = reads.filter((read) => !knownReads.includes(read));
  noteReads(tree, others);
  for (const read of others) {
    node = addChild(tree, node, id, read);
    id = idOf(read);
  }
  addChild(tree, node, id, -1 - answer);
}

/** Adds the components that a run has read, without its answer. */
export function noteReads(tree: DecisionTree, reads: readonly number[]): void {
  for (const read of reads) addRead(tree.reads, componentIn(read));
}

function addRead(reads: GrowingInts, component: number): void {
  const count = reads.data[0]!;
  for (let at = 1; at <= count; at++) if (reads.data[at] === component) return;
  widen(reads, count + 2);
  reads.data[1 + count] = component;
  reads.data[0] = count + 1;
}

/** Adds the node after `node` by `id`, or the root if `node` is negative. */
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
  widen(nodes, 2 * number + 3);
  nodes.data[1 + 2 * number] = read;
  nodes.data[2 + 2 * number] = NO_ID;
  nodes.data[0] = number + 1;
  return number;
}
