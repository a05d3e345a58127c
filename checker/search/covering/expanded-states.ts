/**
 * A stronger subsumption for the search for `network: 'any'`. The store compares only states with the same start nodes, but a state also
 * needs no expansion if its whole product lies within that of an expanded state that has its messages.
 */

import { addTo } from '../../language/collections.ts';
import { internPair, pairInterner } from '../fast-engine/memo/pair-interner.ts';
import { findPair } from '../fast-engine/memo/pair-table.ts';
import type { NodeSets } from './node-sets.ts';
import type { StateBuilder } from './state-builder.ts';
import { type CoveringState, hasNoMoreFaults } from './store.ts';
import type { SymmetryGroup } from './symmetry-group.ts';

/** For each history, a trie of products, with one level for each process and one edge for each of its sets. */
export class ExpandedStates {
  readonly #group: SymmetryGroup;
  readonly #sets: NodeSets;
  readonly #builder: StateBuilder;
  /** Numbers the vertices. A root is (0, history), and any other vertex is (parent + 1, set). */
  readonly #vertices = pairInterner();
  /** Numbers the pairs of a vertex and a node, and lists for each the children whose set has that node. */
  readonly #branches = pairInterner();
  readonly #children: number[][] = [];
  readonly #statesByLeaf = new Map<number, CoveringState[]>();

  constructor(group: SymmetryGroup, sets: NodeSets, builder: StateBuilder) {
    this.#group = group;
    this.#sets = sets;
    this.#builder = builder;
  }

  add(state: CoveringState, product: readonly number[]): void {
    const root = internPair(this.#vertices, 0, state.history);
    const leaf = product.reduce((vertex, set) => this.#childOf(vertex, set), root);
    addTo(this.#statesByLeaf, leaf, state);
  }

  /** Whether one of the states stands for everything that another does, up to symmetry. This overwrites the builder. */
  contain(state: CoveringState, product: readonly number[]): boolean {
    const { permutations } = this.#group.minimalImageOf(state.history);
    return permutations.some((permutation) => this.#containImage(state, product, permutation));
  }

  #containImage(state: CoveringState, product: readonly number[], permutation: number): boolean {
    const { elements, nodes, messages } = this.#group;
    const { from } = elements[permutation]!;
    const startNodes = from.map((source) => nodes.imageOf(state.startNodes[source]!, permutation));
    const isMissing = (one: number) => !this.#builder.covers(messages.imageOf(one, permutation));
    const hasMessages = (other: CoveringState) => {
      this.#builder.load(other, startNodes);
      // Most states share their early messages, so a late one is more likely to be missing.
      return state.messages.findLastIndex(isMissing) < 0;
    };
    const hasClosure = (set: number, process: number) => {
      const members = new Set(this.#sets.nodesOf(set));
      const closure = this.#sets.nodesOf(product[from[process]!]!);
      return closure.every((node) => members.has(nodes.imageOf(node, permutation)));
    };
    const contains = (other: CoveringState) =>
      !other.isSubsumed &&
      hasNoMoreFaults(other, state) &&
      hasMessages(other) &&
      other.sets!.every(hasClosure);
    return this.#someBelow(internPair(this.#vertices, 0, state.history), 0, startNodes, contains);
  }

  /** Whether a state below a vertex has some nodes in its product, and passes a test. Later states tend to be larger, so they come first. */
  #someBelow(
    vertex: number,
    level: number,
    nodes: readonly number[],
    test: (state: CoveringState) => boolean,
  ): boolean {
    if (level === nodes.length) return this.#statesByLeaf.get(vertex)!.findLastIndex(test) >= 0;
    const branch = findPair(this.#branches.ids, vertex, nodes[level]!);
    if (branch < 0) return false;
    return this.#children[branch]!.some((child) => this.#someBelow(child, level + 1, nodes, test));
  }

  #childOf(vertex: number, set: number): number {
    const existing = findPair(this.#vertices.ids, vertex + 1, set);
    if (existing >= 0) return existing;
    const child = internPair(this.#vertices, vertex + 1, set);
    for (const node of this.#sets.nodesOf(set)) {
      const branch = internPair(this.#branches, vertex, node);
      if (branch === this.#children.length) this.#children.push([child]);
      else this.#children[branch]!.push(child);
    }
    return child;
  }
}
