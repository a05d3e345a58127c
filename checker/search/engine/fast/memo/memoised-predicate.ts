import { type Components, type Reader, Renumbered } from './components.ts';
import type { DecisionTree } from './decision-tree.ts';
import { Memo, type Note } from './memo.ts';

/**
 * The components of a state relative to some processes: their local states, then their indices, then all components of the state. One entry
 * therefore serves all processes with equal local states, unless the predicate reads their identities.
 */
export class ComponentsFrom implements Components {
  /** The components that hold the local states of the processes. Set this before each use. */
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

  /** Translates a relative component to a component of the state. Returns undefined for the index of a process. */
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

/** The readers with which a predicate accesses its processes and the whole state. */
export class Reading {
  /** Reads local states by the position of the process among the predicate's arguments. */
  readonly local: Reader;
  /** Reads the components of the whole state. */
  readonly whole: Reader;
  readonly #processes: number;

  constructor(reader: Reader, processes: number) {
    this.local = reader;
    this.whole = processes === 0 ? reader : new Renumbered(reader, 2 * processes);
    this.#processes = processes;
  }

  /** Returns the index of the process at an argument position, and records the read. */
  who(index: number): number {
    return this.local.whole(this.#processes + index);
  }
}

/** A predicate over one or two processes, with a single memo table for all choices of processes. */
export class MemoisedPredicate {
  readonly #components: ComponentsFrom;
  readonly #memo: Memo;

  /** @param places any choice of processes; later calls must pass the same number of them */
  constructor(
    components: Components,
    places: readonly number[],
    run: (reading: Reading) => number,
  ) {
    this.#components = new ComponentsFrom(components, places);
    this.#memo = new Memo(this.#components, (reader) => run(new Reading(reader, places.length)));
  }

  /** Like `Memo.ask`, for the processes whose local states are the components `places`. */
  ask(state: Int32Array, places: readonly number[], isStored = true): number {
    this.#components.places = places;
    return this.#memo.ask(state, isStored);
  }

  get tree(): DecisionTree {
    return this.#memo.tree;
  }

  /** Like `ask`, but also reports the read set to `note`, as components of the state. */
  askNoting(state: Int32Array, places: readonly number[], note: Note): number {
    const components = this.#components;
    components.places = places;
    return this.#memo.askNoting(state, (component, field) => {
      const whole = components.wholeFact(component);
      if (whole !== undefined) note(whole, field);
    });
  }
}
