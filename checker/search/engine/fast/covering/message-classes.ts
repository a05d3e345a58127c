/**
 * Shrinks the states of the search for `network: 'any'`, which hold every message ever sent. It finds the messages to which a process can
 * never react again (dead ones), and those to which it always reacts identically. A node is a process with a local state. A move is a step
 * from one node to another.
 */

import { getOrCreate } from '../../../../language/collections.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import { type Condensation, condense } from './condensation.ts';
import type { LocalGraph, MoveEffect } from './local-graph.ts';
import type { SymmetryGroup } from './symmetry-group.ts';

/** The class of a message to which no later local state of its receiver reacts. */
export const DEAD = -1;

/** The nodes and messages that a search has encountered so far. */
export interface Discoveries {
  readonly nodes: Set<number>;
  readonly messages: Set<number>;
  /**
   * The processes that have had a move to another search state. Analysing the others, such as learners, would cost much and merge no
   * states.
   */
  readonly active: Set<number>;
}

/** Numbers the messages to one process so that equivalent ones get the same number, and dead ones 0. */
type Partition = Int32Array;

/** For each message, the one that stands for its class, or DEAD. A message beyond the end stands for itself. */
type Representatives = Int32Array;

/**
 * Dead and equivalent messages. Two messages are equivalent at a node if they have the same moves there and at every node that can follow.
 * This is a guess from the nodes and messages seen so far, which a later analysis must confirm.
 */
export class MessageClasses {
  /** Both are indexed by node. */
  readonly #representatives: (Representatives | undefined)[] = [];
  readonly #depths = new Map<number, number>();

  /** The message that stands for another at a node of its receiver, or DEAD. */
  of(node: number, message: number): number {
    const row = node < this.#representatives.length ? this.#representatives[node] : undefined;
    return row !== undefined && message < row.length ? row[message]! : message;
  }

  /** The length of the longest path to a node, counted in strongly connected components; 0 if it was not analysed. */
  depthOf(node: number): number {
    return this.#depths.get(node) ?? 0;
  }

  /** Whether everything that an earlier guess dropped or merged is still dropped or merged. */
  confirms(earlier: MessageClasses): boolean {
    return earlier.#representatives.every((row = new Int32Array(), node) =>
      row.every(
        (representative, message) =>
          this.of(node, message) ===
          (representative === DEAD ? DEAD : this.of(node, representative)),
      ),
    );
  }

  /**
   * Runs the handlers of one process of each symmetric role with every pair of a node and a message. Yields regularly.
   * @param maxPairs nothing is assumed about the messages of a process that has more pairs
   */
  static *analyse(
    graph: LocalGraph,
    group: SymmetryGroup,
    discoveries: Discoveries,
    maxPairs: number,
  ): Generator<void, MessageClasses, void> {
    const analysed = yield* analysedProcesses(graph, group, discoveries, maxPairs);
    const classes = new MessageClasses();
    const unmerged = Int32Array.from({ length: graph.messageCount }, (_, message) => message);
    // The first pass finds the messages that are equivalent at all nodes. The second no longer distinguishes moves by sending those.
    const globalClasses = unmerged.slice();
    const first = partitionsOf(graph, analysed, unmerged);
    for (const process of analysed)
      merge(first.get(process.condensed)!.reduce(refine), process, globalClasses);
    yield;
    const second = partitionsOf(graph, analysed, globalClasses);
    for (const process of analysed) {
      const { condensed, nodes, toFirst } = process;
      const rows = second
        .get(condensed)!
        .map((partition) => merge(partition, process, unmerged.slice()));
      for (const node of nodes) {
        const component = condensed.componentOf.get(group.nodes.of(node, toFirst))!;
        while (classes.#representatives.length <= node) classes.#representatives.push(undefined);
        classes.#representatives[node] = rows[component];
        classes.#depths.set(node, condensed.components[component]!.depth);
      }
    }
    return classes;
  }
}

/** The local graph of the first process of an orbit, with the messages that its partitions are indexed by. */
interface ProcessGraph extends Condensation {
  readonly messages: readonly number[];
}

interface AnalysedProcess {
  readonly nodes: readonly number[];
  /** In ascending order, each with the index of its image in `condensed.messages`. */
  readonly messages: readonly (readonly [message: number, column: number])[];
  readonly condensed: ProcessGraph;
  /** A permutation that maps the process to the first one of its orbit. */
  readonly toFirst: number;
}

function* analysedProcesses(
  graph: LocalGraph,
  group: SymmetryGroup,
  discoveries: Discoveries,
  maxPairs: number,
) {
  const { elements } = group;
  const isActive = (process: number) =>
    elements.some(({ to }) => discoveries.active.has(to[process]!));
  const active = new Set(elements[0]!.to.filter(isActive));
  const allNodes = group.nodes.closureOf(
    [...discoveries.nodes].filter((node) => active.has(graph.processOf(node))),
  );
  const allMessages = group.messages.closureOf(discoveries.messages).toSorted((a, b) => a - b);
  const graphs = new Map<number, ProcessGraph>();
  const analysed: AnalysedProcess[] = [];
  for (const process of active) {
    const nodes = allNodes.filter((node) => graph.processOf(node) === process);
    const messages = allMessages.filter((message) => graph.receiverOf(message) === process);
    if (nodes.length === 0 || nodes.length * messages.length > maxPairs) continue;
    const first = Math.min(...elements.map(({ to }) => to[process]!));
    if (first === process)
      graphs.set(first, { ...(yield* condense(graph, nodes, messages)), messages });
    const condensed = graphs.get(first)!;
    const toFirst = elements.findIndex(({ to }) => to[process] === first);
    const columns = new Map(condensed.messages.map((message, column) => [message, column]));
    const columnOf = (message: number) => columns.get(group.messages.of(message, toFirst))!;
    analysed.push({
      nodes,
      messages: messages.map((message) => [message, columnOf(message)]),
      condensed,
      toFirst,
    });
  }
  return analysed;
}

/** For each component of each process graph, the partition by the moves from there on. Sent messages are compared by their representatives. */
function partitionsOf(
  graph: LocalGraph,
  analysed: readonly AnalysedProcess[],
  sent: Representatives,
): ReadonlyMap<ProcessGraph, readonly Partition[]> {
  const outputs = new Map<MoveEffect, string>();
  const outputOf = (effect: MoveEffect): string =>
    getOrCreate(outputs, effect, () => {
      const sends = new Set(effect.sends.map((message) => sent[message] ?? message));
      sends.delete(DEAD);
      return `${[...sends].sort()}${effect.event < 0 ? '' : `!${effect.event}`}`;
    });
  const reactionsAt = (node: number, messages: readonly number[]): Partition => {
    checkDeadline();
    const numbers = new Map([['', 0]]);
    return Int32Array.from(messages, (message) => {
      let reaction = '';
      for (const { to, effect, failure } of graph.deliveries(node, message)) {
        const output = failure ? 'throws' : outputOf(effect);
        if (to !== node || output !== '') reaction += `${to}:${output};`;
      }
      if (!numbers.has(reaction)) numbers.set(reaction, numbers.size);
      return numbers.get(reaction)!;
    });
  };
  const partitionsIn = ({ components, messages }: ProcessGraph) => {
    const all: Partition[] = [];
    for (const { nodes, next } of components) {
      const reactions = nodes.map((node) => reactionsAt(node, messages));
      all.push([...reactions, ...next.map((later) => all[later]!)].reduce(refine));
    }
    return all;
  };
  const graphs = new Set(analysed.map(({ condensed }) => condensed));
  return new Map(Array.from(graphs, (condensed) => [condensed, partitionsIn(condensed)]));
}

/** The coarsest partition that refines two others. A message is dead in it only if it is dead in both. */
function refine(left: Partition, right: Partition): Partition {
  // For each class of `left`, a linked list of the new classes within it. Class 0 is the pair (0, 0).
  const latest: number[] = Array(left.length + 1).fill(-1);
  latest[0] = 0;
  const previous = [-1];
  const rightClasses = [0];
  return left.map((first, index) => {
    let classId = latest[first]!;
    while (classId >= 0 && rightClasses[classId] !== right[index]) classId = previous[classId]!;
    if (classId >= 0) return classId;
    previous.push(latest[first]!);
    latest[first] = rightClasses.push(right[index]!) - 1;
    return latest[first];
  });
}

/** Lets the message with the lowest number in each class stand for the others. */
function merge(partition: Partition, { messages }: AnalysedProcess, into: Representatives) {
  const representatives = new Map([[0, DEAD]]);
  for (const [message, column] of messages)
    into[message] = getOrCreate(representatives, partition[column]!, () => message);
  return into;
}
