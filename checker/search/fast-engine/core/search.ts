/**
 * The core of the fast engine's search, shared by all strategies. It expands states, adds their successors to the visited set, checks the
 * safety properties, and records the violations and witnesses. States are stored as the rows of an array of value ids.
 */

import { FunctionFailed } from '../../../language/errors.ts';
import type { DiskProgress, Restored, Stop } from '../../engine/result.ts';
import type { Stoppable } from '../../engine/run-within.ts';
import type { SlotLayout } from '../../engine/slot-layout.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import type { CompiledModel } from '../compiled-model.ts';
import { FINGERPRINT, KernelMemory, type SlotSize, WORD } from '../kernel/kernel-memory.ts';
import type { Steps } from '../steps/steps.ts';
import {
  Expander,
  INFO,
  type IndexedStep,
  PARENT,
  STEP_INDEX,
  type SuccessorVisitor,
} from './expander.ts';
import { LocalViews, NO_VIEW } from './local-views.ts';
import { type IndexPath, ParentPointers } from './parent-pointers.ts';
import { PropertyFilter } from './property-filter.ts';
import { Rows } from './rows.ts';
import { Samples } from './samples.ts';
import { VisitedSet } from './visited-set.ts';

/** The number of states whose predicates are evaluated between two checks of the clock. It is small because predicates may be slow. */
export const PREDICATE_SLICE = 64;

/** The cost of a direct call, relative to one that is tracked and stored. */
const DIRECT_CALL_COST = 1 / 8;

/** Stands for the step of a discovery if its index is unknown. */
export const ANY_STEP = -1;

/** The number of a state, or the path of a walk. */
type Place = number | (() => IndexPath);

/** A violation of a property, or a witness for it. */
export interface Discovery {
  readonly property: number;
  /** The path to the violating or witnessing state, or to the source of such a step. */
  readonly indexPath: () => IndexPath;
  /** The number of that state, unless a walk has found it. */
  readonly state?: number;
  /** The index of that step, if there is one. */
  readonly step: number | undefined;
}

/** Computes the index path of a discovery now, so that it no longer depends on the search's parent pointers. */
export function withFixedPath(discovery: Discovery): Discovery {
  const indexPath = discovery.indexPath();
  return { ...discovery, indexPath: () => indexPath };
}

/** The results of a search of the same compiled model, whose slots were too narrow. */
export type EarlierAttempt = Pick<Search, 'discoveries' | 'depth'>;

/** The conditions under which a search ends early. */
interface Limits {
  readonly maxStates: number;
  readonly maxDepth: number;
  /** Whether the search can end once these properties are violated or witnessed. */
  readonly isEnough: (properties: readonly number[]) => boolean;
}

export interface StateStore {
  readonly visited: Pick<VisitedSet, 'add' | 'bytes'> & Partial<Pick<VisitedSet, 'clear'>>;
  readonly rows: Pick<Rows, 'add' | 'copy' | 'fingerprintOf' | 'release' | 'bytes'>;
  readonly parents: Pick<ParentPointers, 'begin' | 'add' | 'expanded' | 'indexPathTo' | 'bytes'>;
}

export interface SearchStorage {
  readonly slotSize: SlotSize;
  /** Whether states are expanded in the order in which they are found. */
  readonly isOrdered: boolean;
  /** Whether rows are still needed after their states have been expanded. */
  readonly keepsRows: boolean;
  /** Creates the store for a search on disk, or for a thread of a parallel search. */
  readonly storeIn?: ((memory: KernelMemory, search: Search) => StateStore) | undefined;
  readonly isOnDisk?: boolean;
}

/**
 * The states, counts and discoveries of a search. States are numbered from 0 in order of discovery. A strategy chooses the order in
 * which they are expanded, and reports its position through `moveTo`, `enterLevel` or `beginWalk`.
 */
export class Search implements Stoppable {
  readonly compiled: CompiledModel;
  readonly limits: Limits;
  readonly slotSize: SlotSize;
  /** The violations and witnesses so far. */
  readonly discoveries: Discovery[];
  readonly steps: Steps;
  readonly expander: Expander;
  readonly views: LocalViews;
  readonly rows: StateStore['rows'];
  readonly levels: number[] = [];
  depth = 0;
  /** The number of states still to be expanded, as counted by the strategy. */
  frontier = 0;
  stopped: Stop | undefined;
  isDone = false;
  size = 0;
  /** An earlier attempt has checked all states up to this depth. */
  readonly #checkedDepth: number;
  readonly #storage: SearchStorage;
  readonly #memory: KernelMemory;
  readonly #visited: StateStore['visited'];
  readonly #filter: PropertyFilter;
  readonly #parents: StateStore['parents'];
  /** The numbers of new states that may violate or witness a property. */
  unchecked: number[] = [];
  /** The states being expanded or checked, and the address of their rows. If a model function throws, it does so in one of these. */
  #current = { first: 0, count: 0, address: 0 };
  /** The index path of the current random walk, and the number of steps that all walks have taken, by label. */
  #walk: number[] | undefined;
  #walkCounts: number[] | undefined;
  #walkSteps = 0;
  readonly samples = new Samples();
  /** Set only by a search on disk. `awaitsCheckpoint` lets it exceed the memory limit until its first checkpoint. */
  disk: DiskProgress | undefined;
  restored: Restored | undefined;
  awaitsCheckpoint = false;

  constructor(
    compiled: CompiledModel,
    limits: Limits,
    storage: SearchStorage,
    earlier: EarlierAttempt = { discoveries: [], depth: 0 },
  ) {
    this.compiled = compiled;
    this.limits = limits;
    this.discoveries = [...earlier.discoveries];
    this.#checkedDepth = storage.isOrdered ? earlier.depth : 0;
    this.slotSize = storage.slotSize;
    this.#storage = storage;
    this.#memory = new KernelMemory(compiled.slots, storage.slotSize);
    this.steps = compiled.createSteps(this.#memory);
    this.#memory.model = this.steps;
    this.expander = new Expander(compiled, this.#memory, this.steps);
    // The table of views grows with the number of states, which the memory of a search on disk must not.
    const localSlots = storage.isOnDisk ? undefined : this.steps.localSlots;
    this.views = new LocalViews(this.#memory, localSlots, () => this.size);
    this.#filter = new PropertyFilter(compiled, this.#memory, this.steps, this.views);
    const store = storage.storeIn?.(this.#memory, this);
    this.#visited = store?.visited ?? new VisitedSet();
    this.rows = store?.rows ?? new Rows(this.#memory);
    this.#parents = store?.parents ?? new ParentPointers(storage.isOrdered);
  }

  stop(reason: Stop): void {
    this.stopped = reason;
  }

  /** Ends the search because it has found enough. */
  end(): void {
    this.isDone = true;
  }

  get isOver(): boolean {
    return this.isDone || this.stopped !== undefined;
  }

  /**
   * Whether the search must end at once, because it ran out of time or memory or the user interrupted it. A limit on states or depth ends it
   * only after the current round, so that the result does not depend on timing.
   */
  get isAborted(): boolean {
    return this.stopped !== undefined && this.stopped !== 'states' && this.stopped !== 'depth';
  }

  /** The number of distinct states found, capped at the limit. */
  get states(): number {
    return Math.min(this.size, this.limits.maxStates);
  }

  /** Those of `states` that this thread has found, to which its calls of the model are in proportion. */
  get ownStates(): number {
    return Math.min(this.size, this.states);
  }

  /** The numbers of the states from which the diagnostics take their sample. The last is one of the deepest. */
  get sampleRange(): { readonly first: number; readonly count: number } {
    return { first: 0, count: this.size };
  }

  /** The sum of the orbit sizes of `states`, without the states that the last round has found beyond the limit. */
  countUnreduced(): number {
    const { symmetry } = this.compiled;
    let { unreduced } = this.expander;
    for (let number = this.states; symmetry && number < this.size; number++) {
      symmetry.states.canonicalize(this.stateAt(number));
      unreduced -= symmetry.orbit;
    }
    return unreduced;
  }

  get transitions(): number {
    return this.#walk ? this.#walkSteps : this.expander.transitions;
  }

  /** A reproducible estimate of the work so far, in units of about one call of a model function. */
  get effort(): number {
    // No hunt is due while a restart catches up, although its first levels grow quickly.
    if (this.depth < this.#checkedDepth) return 0;
    const { runs, directRuns, budget } = this.compiled.calls;
    const { transitions } = this.expander;
    // Under symmetry each transition also needs its orbit, at a cost that grows slowly with the group.
    const groupSize = this.compiled.symmetry?.permutations.domain.groupSize ?? 1;
    const orbitCost = Math.min(Math.sqrt(groupSize), 32);
    // Only breadth-first search expands states in blocks, which is far cheaper.
    const ofStates = this.#storage.isOrdered
      ? this.size / 64 + (orbitCost * transitions) / 512
      : this.size / 8 + transitions / 32 + this.#walkSteps / 16;
    // The rounds of a guided search keep their sizes, on which the seeds of variants rely.
    const saved = this.#storage.isOrdered ? (1 - DIRECT_CALL_COST) * directRuns : 0;
    return runs - saved + budget.runs + ofStates;
  }

  get layout(): SlotLayout | undefined {
    return this.compiled.slotLayout?.layout;
  }

  /** The number of steps taken, by label (the id of a transition's description). */
  stepCounts(): readonly number[] {
    return this.#walkCounts ?? this.expander.stepCounts();
  }

  get bytes(): number {
    return this.#visited.bytes + this.rows.bytes + this.#parents.bytes;
  }

  reach(depth: number): void {
    this.depth = Math.max(this.depth, depth);
  }

  /** Begins the next level of a breadth-first search, which has `size` states. */
  enterLevel(size: number): void {
    this.depth++;
    if (!this.isOver) this.levels.push(size);
  }

  /** Adds the initial states. */
  start(): void {
    const { compiled, expander } = this;
    for (const [number, initial] of compiled.initial.entries()) {
      const state = compiled.orbits?.representativeOf(initial) ?? initial;
      if (!this.#add(state)) continue;
      this.rows.add(expander.rows, 1);
      this.#parents.begin(number);
      expander.unreduced += compiled.symmetry?.orbit ?? 0;
    }
    for (let number = 0; number < this.size; number++) {
      checkDeadline();
      const state = this.moveTo(number, this.size);
      this.record(compiled.propertyChecker.checkInitial(state), number);
    }
    if (this.size > this.limits.maxStates) this.stop('states');
  }

  /** Empties the visited set. A state that is found again gets another number, and counts again. */
  clearVisited(): void {
    this.#visited.clear?.();
    this.expander.clearRecent();
  }

  /** Computes the fingerprint of a state, and leaves its row at the given address. */
  fingerprintOf(state: Int32Array, row = this.expander.rows): Int32Array {
    this.steps.write(row, state);
    this.#memory.kernel.fingerprintRow(row);
    return this.#memory.ints.subarray(row / WORD, (row + FINGERPRINT) / WORD);
  }

  /** Adds a state to the visited set, and leaves its row at `expander.rows`. Returns whether it was new. */
  #add(state: Int32Array): boolean {
    if (!this.visit(state)) return false;
    this.samples.add(this.size++, state);
    return true;
  }

  /** Like `#add`, but does not count the state. */
  visit(state: Int32Array): boolean {
    return this.#visited.add(this.fingerprintOf(state), new Int32Array(1)) > 0;
  }

  /** Expands the states in [from, to), at most `MAX_BLOCK`, and checks their steps. The caller must then run `checkNewStates`. */
  expand(from: number, to: number): void {
    const { compiled, expander, rows } = this;
    const count = to - from;
    rows.copy(from, count, expander.block);
    this.#current = { first: from, count, address: expander.block };
    expander.begin(count, expander.block, !this.#storage.isOrdered);
    for (let index = 0; index < count; ) {
      const visit = compiled.propertyChecker.checksTransitions ? this.#checkSteps(from) : undefined;
      const end = expander.find(index, visit);
      this.#throwIfFailed();
      if (compiled.propertyChecker.checksDeadlocks) this.#checkDeadlocks(from, index, end);
      if (compiled.propertyChecker.checksLabels) {
        if (visit === undefined) expander.findAll(index, end);
        this.#checkLabels(from);
      }
      this.#addSuccessors(from, index, end);
      index = end;
    }
    if (!this.#storage.keepsRows) rows.release(from);
    if (this.size > this.limits.maxStates) this.stop('states');
  }

  /** Returns a visitor that checks the properties of state pairs on every step. */
  #checkSteps(from: number): SuccessorVisitor {
    const { expander, views } = this;
    const { rowSize } = this.#memory;
    const { propertyChecker, width } = this.compiled;
    const after = new Int32Array(width);
    const check = (state: Int32Array, source: number, row: number) => {
      const target = source === NO_VIEW ? NO_VIEW : views.idOf(row);
      if (target !== NO_VIEW && views.hasPassed(source, target)) return undefined;
      const properties = propertyChecker.checkTransition(state, this.steps.read(row, after));
      if (properties.length > 0) return properties;
      if (target !== NO_VIEW && propertyChecker.areStepsLocal) views.markPassed(source, target);
      return undefined;
    };
    return (index, state, first, end) => {
      const row = expander.block + index * rowSize;
      const source = propertyChecker.areStepsLocal ? views.idOf(row) : NO_VIEW;
      for (let successor = first; successor < end; successor++) {
        const properties = check(state, source, expander.rows + successor * rowSize);
        if (properties === undefined) continue;
        const step = expander.infos[INFO * successor + STEP_INDEX]!;
        this.record(properties, from + index, step);
      }
    };
  }

  /** Copies the rows of some states into the expander's block, consecutive ones together. The search must have kept them. */
  load(numbers: readonly number[]): void {
    const { block } = this.expander;
    for (let from = 0, to = 1; from < numbers.length; from = to++) {
      while (numbers[to] === numbers[to - 1]! + 1) to++;
      this.rows.copy(numbers[from]!, to - from, block + from * this.#memory.rowSize);
    }
  }

  #addSuccessors(from: number, start: number, end: number): void {
    const { expander } = this;
    const count = this.#visited.add(expander.fingerprints, expander.indices);
    expander.keep(count);
    const { infos } = expander;
    let next = 0;
    for (let index = start; index < end; index++) {
      const before = next;
      for (; infos[next + PARENT] === index; next += INFO)
        this.#parents.add(infos[next + STEP_INDEX]!);
      this.#parents.expanded(from + index, (next - before) / INFO);
    }
    const { rowSize } = this.#memory;
    for (const index of this.#filter.unchecked(expander.rows, count))
      this.unchecked.push(this.size + index);
    // A search on disk samples later, once it knows which states are really new.
    const { stride } = this.samples;
    const first = this.#storage.isOnDisk ? Infinity : Math.ceil(this.size / stride) * stride;
    for (let number = first; number < this.size + count; number += stride)
      this.samples.add(number, this.steps.read(expander.rows + (number - this.size) * rowSize));
    this.rows.add(expander.rows, count);
    this.size += count;
  }

  #checkDeadlocks(from: number, start: number, end: number): void {
    for (let index = start; index < end; index++)
      if (!this.expander.canStep(index)) this.#checkDeadlock(this.#blockAt(index), from + index);
  }

  #blockAt(index: number): Int32Array {
    return this.steps.read(this.expander.block + index * this.#memory.rowSize);
  }

  #checkLabels(from: number): void {
    const { expander } = this;
    const { infos } = expander;
    for (let index = 0; index < infos.length; index += INFO) {
      const matches = this.compiled.propertyChecker.checkLabel(expander.labelOf(index / INFO));
      const number = from + infos[index + PARENT]!;
      if (matches.length > 0) this.record(matches, number, infos[index + STEP_INDEX]!);
    }
  }

  /** @param indexPath the path to the state before the step */
  #checkStep(state: Int32Array, step: IndexedStep, indexPath: () => IndexPath): void {
    const { propertyChecker } = this.compiled;
    const { checksLabels, checksTransitions } = propertyChecker;
    const byLabel = checksLabels ? propertyChecker.checkLabel(step.label) : [];
    const byStates = checksTransitions ? propertyChecker.checkUnreduced(state, step.state) : [];
    this.record([...byLabel, ...byStates], indexPath, step.number);
  }

  /** Checks the properties of the states found since the last call. Yields regularly, because predicates may be slow. */
  *checkNewStates(): Generator<void, void, void> {
    const { unchecked } = this;
    this.unchecked = [];
    if (this.depth < this.#checkedDepth) return;
    const { rows } = this.expander;
    for (const [index, number] of unchecked.entries()) {
      if (index % PREDICATE_SLICE === 0) yield;
      if (this.isAborted || number >= this.limits.maxStates) break;
      this.rows.copy(number, 1, rows);
      this.#current = { first: number, count: 1, address: rows };
      this.record(this.#filter.check(rows, number), number);
    }
  }

  #checkDeadlock(state: Int32Array, place: Place): void {
    const { propertyChecker } = this.compiled;
    if (propertyChecker.checksDeadlocks) this.record(propertyChecker.checkDeadlock(state), place);
  }

  protected record(properties: readonly number[], place: Place, step?: number): void {
    for (const property of properties) {
      if (this.discoveries.some((discovery) => discovery.property === property)) continue;
      this.compiled.propertyChecker.drop(property);
      this.discoveries.push(
        typeof place === 'number'
          ? { property, step, state: place, indexPath: () => this.indexPathTo(place) }
          : { property, step, indexPath: place },
      );
      this.isDone ||= this.limits.isEnough(this.discoveries.map((discovery) => discovery.property));
    }
  }

  indexPathTo(state: number): IndexPath {
    return this.#parents.indexPathTo(state);
  }

  /** The search must have kept the state's row. */
  stateAt(number: number): Int32Array {
    const { rows } = this.expander;
    this.rows.copy(number, 1, rows);
    return this.steps.read(rows);
  }

  /**
   * Returns a state, leaves its row at `expander.block`, and records it as the one to report if a model function throws.
   * @param frontier the number of states that remain
   */
  moveTo(number: number, frontier: number): Int32Array {
    this.#current = { first: number, count: 1, address: this.expander.block };
    this.rows.copy(number, 1, this.expander.block);
    this.frontier = frontier;
    return this.steps.read(this.expander.block);
  }

  /** Begins a walk at the end of a path, to which its steps are then appended. */
  beginWalk(path: number[]): void {
    this.#walk = path;
    this.#walkCounts ??= [];
  }

  /** Leaves the steps from the last state of a walk in the expander, and returns their number. */
  findSuccessors(state: Int32Array): number {
    const count = this.expander.findFrom(state, true);
    this.#throwIfFailed();
    if (!this.expander.canStep(0)) this.#checkDeadlock(state, this.#indexPathOfWalk());
    return count;
  }

  /** Takes one step of a walk, and checks the step but not its target. */
  walk(state: Int32Array, step: IndexedStep): void {
    const counts = this.#walkCounts!;
    counts[step.label] = (counts[step.label] ?? 0) + 1;
    this.#walkSteps++;
    this.#checkStep(state, step, this.#indexPathOfWalk());
    this.#walk!.push(step.number);
  }

  /** Checks the last state of a walk. @param isCounted whether a new state counts towards `states` and its limit */
  checkEndOfWalk(state: Int32Array, isCounted: boolean): void {
    const matches = this.compiled.propertyChecker.checkState(state);
    if (isCounted && this.#add(state) && this.size > this.limits.maxStates) this.stop('states');
    else this.record(matches, this.#indexPathOfWalk());
  }

  #indexPathOfWalk(): () => IndexPath {
    const walk = this.#walk!;
    const { length } = walk;
    return () => walk.slice(0, length);
  }

  /** @throws FunctionFailed if a model function threw in a step. The caller reproduces the failure to get the real error. */
  #throwIfFailed(): void {
    if (this.expander.hasFailed)
      throw new FunctionFailed(
        'A model function threw an exception, but not when it was called again. A model must be pure: the same input must always give the same result.',
      );
  }

  /** The path to the first state in which the model or a property throws; undefined if the failure cannot be reproduced. */
  indexPathToFailure(): IndexPath | undefined {
    if (this.#walk !== undefined) return this.#walk;
    const { first, count, address } = this.#current;
    const { rowSize } = this.#memory;
    const states = Array.from({ length: count }, (_, index) =>
      this.steps.read(address + index * rowSize),
    );
    const failingIndex = states.findIndex((state) => this.#isFailing(state));
    return failingIndex < 0 ? undefined : this.indexPathTo(first + failingIndex);
  }

  #isFailing(state: Int32Array): boolean {
    const { propertyChecker } = this.compiled;
    const { expander } = this;
    try {
      const failures = expander.pruned.at(-1)!;
      const steps = expander.stepsFrom(state, true);
      if (expander.pruned.at(-1)! > failures) return true;
      propertyChecker.evaluateAll(state, steps, !expander.canStep(0));
      return false;
    } catch (error) {
      if (error instanceof FunctionFailed) return true;
      throw error;
    }
  }
}
