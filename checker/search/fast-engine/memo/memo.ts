/**
 * Memoises a pure function of a state, such as an action or a property. Each call records its read set, the components of the state vector
 * that it reads, so the function runs only once for all states that agree on those. This is the main source of the engine's speed.
 */

import { ModelError } from '../../../language/errors.ts';
import { sizeLimits } from '../size-limits.ts';
import { activeCloner } from './call-context.ts';
import type { Components, KeyCounter, Reader, SplitCollection } from './components.ts';
import {
  addEntry,
  clearTree,
  componentIn,
  createDecisionTree,
  type DecisionTree,
  fieldIn,
  idOfRead,
  lookUp,
  lookUpVisiting,
  MISS,
  packRead,
  recordReads,
  sizeOf,
} from './decision-tree.ts';

/** Records that a result depends on a field of a component. Field 0 stands for the whole component. */
export type ReadListener = (component: number, field: number) => void;

/** A longer read set is searched in a Set. */
const MAX_SCANNED_READS = 32;

const NO_KEYS: KeyCounter = { count: 0 };

/** The memo table of one function, whose results are non-negative integers. */
export class Memo {
  readonly tree: DecisionTree = createDecisionTree();
  readonly #components: Components;
  readonly #run: (reader: Reader) => number;
  readonly #onClear: (() => void) | undefined;
  readonly #keys: KeyCounter;
  /** The number of keys in split collections (those with a component per key) at which the current entries were computed. */
  #knownKeys = 0;

  /**
   * @param run returns a non-negative number that depends only on what it reads
   * @param onClear called whenever all entries are dropped
   */
  constructor(components: Components, run: (reader: Reader) => number, onClear?: () => void) {
    this.#components = components;
    this.#run = run;
    this.#onClear = onClear;
    this.#keys = components.keyCounter ?? NO_KEYS;
  }

  get #isStale(): boolean {
    return this.#knownKeys !== this.#keys.count;
  }

  /**
   * Looks up or computes the result for a state. If `isStored` is false, a miss records the components that were read but adds no entry.
   */
  evaluate(state: Int32Array, isStored = true): number {
    if (this.#isStale) this.#clear();
    const cached = lookUp(this.tree, this.#components, state);
    return cached === MISS ? this.#miss(state, isStored) : cached;
  }

  /** Calls the function without using the table. The caller must treat the result as depending on the whole state. */
  evaluateDirectly(state: Int32Array): number {
    this.tree.mayVary = true;
    return this.#run(this.#components.directReaderOf!(state));
  }

  /** Whether the table has an entry for a state. */
  has(state: Int32Array): boolean {
    return !this.#isStale && lookUp(this.tree, this.#components, state) !== MISS;
  }

  /** Like `evaluate`, but also reports the read set to `onRead`, in order. */
  evaluateWithReads(state: Int32Array, onRead: ReadListener): number {
    if (this.#isStale) this.#clear();
    const cached = lookUpVisiting(this.tree, this.#components, state, onRead);
    if (cached !== MISS) return cached;
    const result = this.#miss(state, true);
    lookUpVisiting(this.tree, this.#components, state, onRead);
    return result;
  }

  #clear(): void {
    this.#knownKeys = this.#keys.count;
    if (sizeOf(this.tree) > 0) clearTree(this.tree);
    this.#onClear?.();
  }

  #miss(state: Int32Array, isStored: boolean): number {
    if (sizeOf(this.tree) >= sizeLimits.treeNodes) this.#clear();
    const tracker = new ReadTracker(this.#components, state);
    const result = this.#run(tracker);
    tracker.end();
    for (const collection of tracker.splits) this.tree.splits.add(collection);
    // The function itself has added a key whose component it could not read.
    if (this.#isStale) return this.evaluate(state, isStored);
    if (isStored) addEntry(this.tree, tracker.reads, (read) => tracker.idOf(read), result);
    else recordReads(this.tree, tracker.reads);
    return result;
  }
}

/** Records the read set of one call. */
class ReadTracker implements Reader {
  /** The reads, in order. */
  readonly reads: number[] = [];
  readonly splits: SplitCollection[] = [];
  readonly #components: Components;
  readonly #state: Int32Array;
  #hasReturned = false;
  #highestRead = -1;
  #readSet: Set<number> | undefined;

  constructor(components: Components, state: Int32Array) {
    this.#components = components;
    this.#state = state;
  }

  /** Marks the end of the call. A state proxy that the function kept would otherwise read the state of a later call. */
  end(): void {
    this.#hasReturned = true;
  }

  read(component: number): number {
    if (this.#hasReturned)
      throw new ModelError(
        'reads a state that was passed to an earlier call. Model functions must be pure, so do not store their arguments.',
      );
    this.field(component, 0);
    return this.peek(component);
  }

  field(component: number, field: number): void {
    // A purity test reads the same components as the real call.
    if (activeCloner.value !== undefined) return;
    const read = packRead(component, field);
    // The slots of a collection are read in ascending order, which needs no search. `includes` is slow, because the purity checks wrap it.
    if (read > this.#highestRead) this.#highestRead = read;
    else if (this.#hasRead(read)) return;
    this.reads.push(read);
    this.#readSet?.add(read);
  }

  #hasRead(read: number): boolean {
    if (this.reads.length > MAX_SCANNED_READS) this.#readSet ??= new Set(this.reads);
    if (this.#readSet) return this.#readSet.has(read);
    for (const earlier of this.reads) if (earlier === read) return true;
    return false;
  }

  peek(component: number): number {
    return this.#components.idOf(this.#state, 0, component);
  }

  recordSplit(collection: SplitCollection): void {
    this.splits.push(collection);
  }

  objectOf<Value>(_name: string, _first: number, _count: number, make: () => Value): Value {
    return make();
  }

  /** The id that a read returns, interning the field if necessary. */
  idOf(read: number): number {
    if (fieldIn(read) > 0) this.#components.storeField(this.peek(componentIn(read)), fieldIn(read));
    return idOfRead(this.#components, this.#state, read);
  }
}
