/**
 * Memoises a property's predicate over each process or pair of processes. One table serves all of them, so the predicate runs once for each
 * combination of the local states that it reads, whichever processes have them. A component is an element of the state vector: the id of an
 * interned value.
 */

import { type Components, type Reader, RenumberedReader } from './components.ts';
import type { DecisionTree } from './decision-tree.ts';
import { Memo, type ReadListener } from './memo.ts';

/**
 * The components of a state relative to some processes: their local states, then their indices, then all components of the state. One entry
 * therefore serves all processes with equal local states, unless the predicate reads their identities.
 */
export class RelativeComponents implements Components {
  /** The components that hold the local states of the processes. Set this before each use. */
  tuple: readonly number[];
  readonly keyCounter: Components['keyCounter'];
  readonly directReaderOf: Components['directReaderOf'];
  readonly #components: Components;
  readonly #processes: number;

  constructor(components: Components, tuple: readonly number[]) {
    this.#components = components;
    this.keyCounter = components.keyCounter;
    this.directReaderOf = components.directReaderOf;
    this.tuple = tuple;
    this.#processes = tuple.length;
  }

  idOf(vectors: Int32Array, index: number, component: number): number {
    const processes = this.#processes;
    if (component >= 2 * processes)
      return this.#components.idOf(vectors, index, component - 2 * processes);
    if (component >= processes) return this.tuple[component - processes]!;
    return this.#components.idOf(vectors, index, this.tuple[component]!);
  }

  /** Translates a relative component to a component of the state. Returns undefined for the index of a process. */
  absoluteComponent(component: number): number | undefined {
    const processes = this.#processes;
    if (component >= 2 * processes) return component - 2 * processes;
    return component < processes ? this.tuple[component] : undefined;
  }

  fieldOf(id: number, field: number): number {
    return this.#components.fieldOf(id, field);
  }

  storeField(id: number, field: number): void {
    this.#components.storeField(id, field);
  }
}

/** The readers with which a predicate accesses its processes and the whole state. */
export class PredicateReaders {
  /** Reads local states by the position of the process among the predicate's arguments. */
  readonly local: Reader;
  /** Reads the components of the whole state. */
  readonly whole: Reader;
  readonly #processes: number;

  constructor(reader: Reader, processes: number) {
    this.local = reader;
    this.whole = processes === 0 ? reader : new RenumberedReader(reader, 2 * processes);
    this.#processes = processes;
  }

  /** Returns the index of the process at an argument position, and records the read. */
  processAt(index: number): number {
    return this.local.read(this.#processes + index);
  }
}

/** A predicate over one or two processes, with a single memo table for all choices of processes. */
export class MemoisedPredicate {
  readonly #components: RelativeComponents;
  readonly #memo: Memo;

  /** @param tuple any choice of processes; later calls must pass the same number of them */
  constructor(
    components: Components,
    tuple: readonly number[],
    run: (readers: PredicateReaders) => number,
  ) {
    this.#components = new RelativeComponents(components, tuple);
    this.#memo = new Memo(this.#components, (reader) =>
      run(new PredicateReaders(reader, tuple.length)),
    );
  }

  /** Looks up or computes the result for the processes whose local states are the components `tuple`. */
  evaluate(state: Int32Array, tuple: readonly number[], isStored = true): number {
    this.#components.tuple = tuple;
    return this.#memo.evaluate(state, isStored);
  }

  /** Calls a predicate of the whole state without its memo table. */
  evaluateDirectly(state: Int32Array): number {
    return this.#memo.evaluateDirectly(state);
  }

  get tree(): DecisionTree {
    return this.#memo.tree;
  }

  /** Like `evaluate`, but also reports the read set to `onRead`, as components of the state. */
  evaluateWithReads(state: Int32Array, tuple: readonly number[], onRead: ReadListener): number {
    const components = this.#components;
    components.tuple = tuple;
    return this.#memo.evaluateWithReads(state, (component, field) => {
      const absolute = components.absoluteComponent(component);
      if (absolute !== undefined) onRead(absolute, field);
    });
  }
}
