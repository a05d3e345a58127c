import { addTo, getOrCreate } from '../../language/collections.ts';
import { findPair, pairTable, setPair } from '../fast-engine/memo/pair-table.ts';
import type { ProtocolComponents } from '../fast-engine/protocol/protocol-components.ts';
import type { LocalGraph } from './local-graph.ts';

/**
 * Interns non-empty sets of local states of one process, as nodes of its local graph. A state of the search for `network: 'any'` has one
 * such set for each process, and properties are evaluated on it by splitting the sets by the fields that they read.
 */
export class NodeSets {
  readonly #graph: LocalGraph;
  readonly #components: ProtocolComponents;
  readonly #sets: (readonly number[])[] = [];
  readonly #ids = new Map<string, number>();
  /** Maps (set, field) to an index into `#splits`. */
  readonly #splitIndices = pairTable();
  readonly #splits: (readonly number[])[] = [];

  constructor(graph: LocalGraph, components: ProtocolComponents) {
    this.#graph = graph;
    this.#components = components;
  }

  idOf(nodes: readonly number[]): number {
    const sorted = nodes.toSorted((a, b) => a - b);
    return getOrCreate(this.#ids, sorted.join(), () => this.#sets.push(sorted) - 1);
  }

  /** In ascending order. */
  nodesOf(set: number): readonly number[] {
    return this.#sets[set]!;
  }

  /** The subsets whose nodes agree in a field, or for field 0 in everything. The first subset has the first node. */
  split(set: number, field: number): readonly number[] {
    const cached = findPair(this.#splitIndices, set, field);
    if (cached >= 0) return this.#splits[cached]!;
    const byValue = new Map<number, number[]>();
    for (const node of this.nodesOf(set)) {
      const local = this.#graph.localOf(node);
      if (field > 0) this.#components.storeField(local, field);
      const value = field > 0 ? this.#components.fieldOf(local, field) : local;
      addTo(byValue, value, node);
    }
    const subsets = Array.from(byValue.values(), (nodes) => this.idOf(nodes));
    setPair(this.#splitIndices, set, field, this.#splits.push(subsets) - 1);
    return subsets;
  }
}
