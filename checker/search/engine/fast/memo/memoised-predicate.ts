import { type Components, type Reader, Renumbered } from './components.ts';
import type { DecisionTree } from './decision-tree.ts';
import { Memo, type Note } from './memo.ts';

/**
 * The components of a state relative to some processes: first the local states of these processes, then their numbers, then all
 * components of the state. So an answer for one process or pair holds for all with equal components, unless the
 * predicate reads which processes they are.
 */
export class ComponentsFrom implements Components {
  /** The components that are the local states of the processes. Set before each use. */
  places: readonly number[];
  readonly keyCounter: Components['keyCounter'];
  readonly #components: Components;
  readonly #processes: number;

  constructor(components: Components, places: readonly number[]) {
    this.#components = components;
    this.keyCounter = components.keyCounter;
    this.places = places;
    this.#processes = places.length;
  }

  idOf(vectors: Int32Array, at: number, component: number): number {
    const processes = this.#processes;
    if (component >= 2 * processes)
      return this.#components.idOf(vectors, at, component - 2 * processes);
    if (component >= processes) return this.places[component - processes]!;
    return this.#components.idOf(vectors, at, this.places[component]!);
  }

  /** The component of the state that a relative component stands for; undefined for the number of a process. */
  wholeFact(component: number): number | undefined {
    const processes = this.#processes;
    if (component >= 2 * processes) return component - 2 * processes;
    return component < processes ? this.places[component] : undefined;
  }

  fieldOf(id: number, field: number): number {
    return this.#components.fieldOf(id, field);
  }

  storeField(id: number, field: number): void {
    this.#components.storeField(id, field);
  }
}

/** The readers of a predicate over some processes: for their local states, their numbers, and the whole state. */
export class Reading {
  /** Reads local states, by the index of the process among those of the predicate. */
  readonly local: Reader;
  /** Reads the components of the whole state. */
  readonly whole: Reader;
  readonly #processes: number;

  constructor(reader: Reader, processes: number) {
    this.local = reader;
    this.whole = processes === 0 ? reader : new Renumbered(reader, 2 * processes);
    this.#processes = processes;
  }

  /** The component that is the local state of the process at an index, noted as read. */
  who(index: number): number {
    return this.local.whole(this.#processes + index);
  }
}

/** A predicate over some processes, memoised for all choices of processes together. */
export class MemoisedPredicate {
  readonly #components: ComponentsFrom;
  readonly #memo: Memo;

  /** @param places local states to start with; all later calls give as many */
  constructor(
    components: Components,
    places: readonly number[],
    run: (reading: Reading) => number,
  ) {
    this.#components = new ComponentsFrom(components, places);
    this.#memo = new Memo(this.#components, (reader) => run(new Reading(reader, places.length)));
  }

  /**
   * The answer for the processes whose local states are the components `places` of a state.
   * @param isStored see `Memo.ask`
   */
  ask(state: Int32Array, places: readonly number[], isStored = true): number {
    this.#components.places = places;
    return this.#memo.ask(state, isStored);
  }

  /** The answers stored so far. */
  get tree(): DecisionTree {
    return this.#memo.tree;
  }

  /** As `ask`, and calls `note` for every component of the state that the answer depends on. */
  askNoting(state: Int32Array, places: readonly number[], note: Note): number {
    const components = this.#components;
    components.places = places;
    return this.#memo.askNoting(state, (component, field) => {
      const whole = components.wholeFact(component);
      if (whole !== undefined) note(whole, field);
    });
  }
}
