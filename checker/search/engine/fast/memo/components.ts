/**
 * A state split into components, each with an id. Functions over a whole state read components. In a plain system a component is a slot;
 * in a protocol it is a local state, an inbox, the fault state or a slot of the history.
 */
export interface Components {
  /** Undefined if no collection can be split. */
  readonly keyCounter?: KeyCounter | undefined;
  /** The id of a component in the state that starts at `at`: not at 0 if it is the second of two, before and after a step. */
  idOf(vectors: Int32Array, at: number, component: number): number;
  /** The id of a field's value in a component with this id; -1 if it is not stored yet. */
  fieldOf(id: number, field: number): number;
  /** Stores the id of a field's value in a component with this id. */
  storeField(id: number, field: number): void;
}

/** Counts the keys of split collections. A result that was memoised at a lower count ignores the slots of later keys. */
export interface KeyCounter {
  count: number;
}

/** The slots of a state-machine model, as components without fields. */
export const slotComponents = (keyCounter: KeyCounter): Components => ({
  keyCounter,
  idOf: (vectors, at, component) => vectors[at + component]!,
  fieldOf: (id) => id,
  storeField: () => {},
});

/** Reads components, and records what was read. */
export interface Reader {
  /** The id of a component, recorded as read. */
  whole(component: number): number;
  /** Records that only this field of a component was read; field 0 is the whole. */
  field(component: number, field: number): void;
  /** The id of a component without recording it, for callers that record how the value is used. */
  peek(component: number): number;
}

/** A reader for components that are numbered differently. A class, since new closures for each run cost more. */
export class Renumbered implements Reader {
  readonly #reader: Reader;
  readonly #times: number;
  readonly #plus: number;

  /** Component `n` is component `times * n + plus` of `reader`. */
  constructor(reader: Reader, plus: number, times = 1) {
    this.#reader = reader;
    this.#times = times;
    this.#plus = plus;
  }

  whole(component: number): number {
    return this.#reader.whole(this.#times * component + this.#plus);
  }

  field(component: number, field: number): void {
    this.#reader.field(this.#times * component + this.#plus, field);
  }

  peek(component: number): number {
    return this.#reader.peek(this.#times * component + this.#plus);
  }
}
