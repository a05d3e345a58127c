/**
 * The interfaces through which a memoised model function reads a state. A state is divided into components, each with an interned id.
 * Recording which of them a call reads lets the engine reuse its result for every state that agrees on those.
 */

/**
 * In a state-machine model, a component is a slot: a field, or one entry of a collection that is split into a slot per key. In a protocol,
 * it is a local state, an inbox, the fault state or a slot of the history variable.
 */
export interface Components {
  /** Undefined if no collection can be split. */
  readonly keyCounter?: KeyCounter | undefined;
  /** For a protocol, how often `idOf` has returned an inbox, whether to a model function or to a look-up in its memo table. */
  readonly inboxReads?: number;
  /** Undefined if functions cannot be called directly, as in a protocol. */
  readonly directReaderOf?: ((state: Int32Array) => DirectReader) | undefined;
  /** The id of a component in the state vector at offset `index`, which is nonzero for the second state of a step. */
  idOf(vectors: Int32Array, index: number, component: number): number;
  /** The id of a field's value in the component value `id`, or -1 until `storeField` has been called. */
  fieldOf(id: number, field: number): number;
  /** Interns the value of a field, so that `fieldOf` finds it. */
  storeField(id: number, field: number): void;
}

/** Counts the keys of split collections. A result that was memoised at a lower count ignores the slots of later keys. */
export interface KeyCounter {
  count: number;
}

export interface SplitCollection {
  /** False only for a Map that no step has changed. */
  readonly mayVary: boolean;
}

/** The slots of a state-machine model, as components without fields. */
export const slotComponents = (keyCounter: KeyCounter): Components => ({
  keyCounter,
  idOf: (vectors, offset, component) => vectors[offset + component]!,
  fieldOf: (id) => id,
  storeField: () => {},
});

/** Reads the components of a state and records the read set. */
export interface Reader {
  /** Set in a direct call, whose reads are not recorded. */
  readonly direct?: DirectReader | undefined;
  /** Returns the id of a component and records the read. */
  read(component: number): number;
  /** Records a read of a single field. Field 0 stands for the whole component. */
  field(component: number, field: number): void;
  /** Returns the id of a component without recording the read. The caller must record how the value is used. */
  peek(component: number): number;
  /** Records the use of a split collection (one with a slot per key), on which a result can depend without reading any of its slots. */
  recordSplit(collection: SplitCollection): void;
  /** The read-tracking object that has this name and stands for `count` components. The two states of a step share it if they agree in these. */
  objectOf<Value>(name: string, first: number, count: number, make: () => Value): Value;
}

export interface DirectReader extends Reader {
  /** The state that the function receives, except in a purity test. */
  readonly forActions: object;
  readonly forProperties: object;
  /** See `isSampleState`. */
  readonly isSample: boolean;
}

/** Translates component indices for another reader. This is a class because creating closures for every call is slower. */
export class RenumberedReader implements Reader {
  readonly #reader: Reader;
  readonly #stride: number;
  readonly #offset: number;

  /** Component `n` is component `stride * n + offset` of `reader`. */
  constructor(reader: Reader, offset: number, stride = 1) {
    this.#reader = reader;
    this.#stride = stride;
    this.#offset = offset;
  }

  read(component: number): number {
    return this.#reader.read(this.#stride * component + this.#offset);
  }

  field(component: number, field: number): void {
    this.#reader.field(this.#stride * component + this.#offset, field);
  }

  peek(component: number): number {
    return this.#reader.peek(this.#stride * component + this.#offset);
  }

  recordSplit(collection: SplitCollection): void {
    this.#reader.recordSplit(collection);
  }

  objectOf<Value>(name: string, first: number, count: number, make: () => Value): Value {
    return this.#reader.objectOf(name, this.#stride * first + this.#offset, count, make);
  }
}
