import { FunctionFailed } from '../../../../language/errors.ts';
import type { StateForm } from '../../../semantics/transition.ts';
import type { Stoppable } from '../../limits/run-within.ts';
import type { DiskProgress, Restored, Stop } from '../../result.ts';
import type { CompiledModel } from '../compiled-model.ts';
import { FINGERPRINT, KernelMemory, type SlotSize, WORD } from '../kernel/kernel-memory.ts';
import type { Steps } from '../steps/steps.ts';
import { Expander, INFO, NUMBER, ORIGIN, type Step, type Visit } from './expander.ts';
import { type IndexPath, ParentPointers } from './parent-pointers.ts';
import { PropertyFilter } from './property-filter.ts';
import { Rows } from './rows.ts';
import { Samples } from './samples.ts';
import { VisitedSet } from './visited-set.ts';

/** States checked between two checks of the clock. */
const SLICE = 64;

/** A decided property. */
export interface Found {
  readonly property: number;
  /** The way to the state that decides it, or that the step leads from. */
  readonly indexPath: () => IndexPath;
  /** The number of the step that decides it, if one does. */
  readonly step: number | undefined;
}

/** When a search ends before it has found all states. */
export interface Goal {
  readonly mostStates: number;
  readonly mostDepth: number;
  /** Whether the decided properties suffice. */
  readonly isEnough: (properties: readonly number[]) => boolean;
}

/** Where the states of a search are. */
export interface Store {
  readonly keys: Pick<VisitedSet, 'add' | 'bytes'>;
  readonly rows: Pick<Rows, 'add' | 'copy' | 'keyOf' | 'forget' | 'bytes'>;
  readonly parents: Pick<ParentPointers, 'begin' | 'add' | 'expanded' | 'indexPathTo' | 'bytes'>;
}

export interface SearchForm {
  readonly slotSize: SlotSize;
  /** Whether states are expanded in the order in which they are found. */
  readonly isOrdered: boolean;
  /** Whether the rows of expanded states are still needed. */
  readonly keepsRows: boolean;
  /** Makes the store of states, if they are not kept in memory. */
  readonly storeIn?: ((memory: KernelMemory) => Store) | undefined;
}

/**
 * The states, counts and decided properties of a search, whatever the order in which states are expanded. A strategy says by `moveTo`,
 * `enterLevel` or `beginWalk` where it is.
 */
export class Search implements Stoppable {
  readonly compiled: CompiledModel;
  readonly goal: Goal;
  readonly found: Found[];
  readonly steps: Steps;
  readonly expander: Expander;
  readonly rows: Store['rows'];
  readonly levels: number[] = [];
  depth = 0;
  /** The number of states still to be expanded, as the strategy counts them. */
  frontier = 0;
  stopped: Stop | undefined;
  /** Whether what was found suffices. */
  hasEnough = false;
  /** The number of states found. */
  size = 0;
  readonly #form: SearchForm;
  readonly #memory: KernelMemory;
  readonly #keys: Store['keys'];
  readonly #judge: PropertyFilter;
  readonly #parents: Store['parents'];
  /** The numbers of new states that may decide a property. */
  undecided: number[] = [];
  /** The states being expanded or checked: no function threw an exception in an earlier one. Their rows stand at the address. */
  #at = { first: 0, count: 0, address: 0 };
  /** The way of a random walk, and by label how many steps such walks have taken. */
  #walk: number[] | undefined;
  #walked: number[] | undefined;
  readonly samples = new Samples();
  /** Of a search on disk. */
  disk: DiskProgress | undefined;
  restored: Restored | undefined;
  mustAdvance = false;

  /** @param found what an earlier search has found, whose slots were too narrow */
  constructor(compiled: CompiledModel, goal: Goal, form: SearchForm, found: readonly Found[] = []) {
    this.compiled = compiled;
    this.goal = goal;
    this.found = [...found];
    this.#form = form;
    this.#memory = new KernelMemory(compiled.slots, form.slotSize);
    this.steps = compiled.stepsIn(this.#memory);
    this.#memory.model = this.steps;
    this.expander = new Expander(compiled, this.#memory, this.steps);
    this.#judge = new PropertyFilter(
      compiled.propertyChecker,
      this.#memory,
      this.steps,
      compiled.slots,
    );
    const store = form.storeIn?.(this.#memory);
    this.#keys = store?.keys ?? new VisitedSet();
    this.rows = store?.rows ?? new Rows(this.#memory);
    this.#parents = store?.parents ?? new ParentPointers(form.isOrdered);
  }

  /** Ends the search early. */
  stop(reason: Stop): void {
    this.stopped = reason;
  }

  /** Ends the search because what it has found suffices. */
  end(): void {
    this.hasEnough = true;
  }

  get isOver(): boolean {
    return this.hasEnough || this.stopped !== undefined;
  }

  /**
   * Whether the search must end at once: the time or memory limit was reached, or the user stopped it. A limit of states
   * or depth only ends it after the current round, so that the result does not depend on time.
   */
  get isAborted(): boolean {
    return this.stopped !== undefined && this.stopped !== 'states' && this.stopped !== 'depth';
  }

  /** The number of distinct states found, capped at the limit. */
  get states(): number {
    return Math.min(this.size, this.goal.mostStates);
  }

  get transitions(): number {
    return this.#walked?.reduce((sum, times) => sum + times, 0) ?? this.expander.transitions;
  }

  /** How often the steps with each label were taken. */
  taken(): readonly number[] {
    return this.#walked ?? this.expander.taken();
  }

  /** The memory of all states found, in bytes. */
  get bytes(): number {
    return this.#keys.bytes + this.rows.bytes + this.#parents.bytes;
  }

  /** Notes that a state has been found at this distance from the initial ones. */
  reach(depth: number): void {
    this.depth = Math.max(this.depth, depth);
  }

  /** Begins the next level of a breadth-first search. @param size the number of its states */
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
      const state = this.moveTo(number, this.size);
      this.#decide(compiled.propertyChecker.decidedByInitial(state), () =>
        this.indexPathTo(number),
      );
    }
    if (this.size > this.goal.mostStates) this.stop('states');
  }

  /** The key of a state, whose row then stands at `expander.rows`. */
  keyOf(state: Int32Array): Int32Array {
    const { rows } = this.expander;
    this.steps.write(rows, state);
    this.#memory.kernel.sumUp(rows);
    return this.#memory.ints.subarray(rows / WORD, (rows + FINGERPRINT) / WORD);
  }

  /** Adds a state, whose row then stands at `expander.rows`; false if it was there already. */
  #add(state: Int32Array): boolean {
    if (this.#keys.add(this.keyOf(state), new Int32Array(1)) === 0) return false;
    this.samples.add(this.size++, state);
    return true;
  }

  /** Expands the states from `from` to before `to`, at most `MOST_EXPANDED`, and checks their steps. `checkNewStates` must follow. */
  expand(from: number, to: number): void {
    const { compiled, expander, rows } = this;
    const count = to - from;
    rows.copy(from, count, expander.block);
    this.#at = { first: from, count, address: expander.block };
    expander.begin(count);
    for (let at = 0; at < count; ) {
      const visit = compiled.propertyChecker.checksTransitions ? this.#checkSteps(from) : undefined;
      const end = expander.find(at, visit);
      this.#refuseFailure();
      if (compiled.propertyChecker.checksDeadlocks) this.#checkDeadlocks(from, at, end);
      if (compiled.propertyChecker.checksLabels) {
        if (visit === undefined) expander.findAll(at, end);
        this.#checkLabels(from);
      }
      this.#addFound(from, at, end);
      at = end;
    }
    if (!this.#form.keepsRows) rows.forget(from);
    if (this.size > this.goal.mostStates) this.stop('states');
  }

  /** Checks the properties of two states in each step. */
  #checkSteps(from: number): Visit {
    const { expander } = this;
    const { propertyChecker, width } = this.compiled;
    const after = new Int32Array(width);
    return (index, state, first, end) => {
      for (let successor = first; successor < end; successor++) {
        const decided = propertyChecker.decidedByTransition(
          state,
          expander.stateOf(successor, after),
        );
        if (decided.length > 0)
          this.#decide(
            decided,
            () => this.indexPathTo(from + index),
            expander.infos[INFO * successor + NUMBER]!,
          );
      }
    };
  }

  /** Puts the rows of some states into the block of the expander. They must have been kept. */
  load(numbers: readonly number[]): void {
    const { block } = this.expander;
    for (const [at, number] of numbers.entries())
      this.rows.copy(number, 1, block + at * this.#memory.rowSize);
  }

  /** Adds those successors that the expander has found and that are new. */
  #addFound(from: number, at: number, end: number): void {
    const { expander } = this;
    const count = this.#keys.add(expander.keys, expander.numbers);
    expander.keep(count);
    const { infos } = expander;
    let next = 0;
    for (let index = at; index < end; index++) {
      const before = next;
      for (; infos[next + ORIGIN] === index; next += INFO) this.#parents.add(infos[next + NUMBER]!);
      this.#parents.expanded(from + index, (next - before) / INFO);
    }
    const { rowSize } = this.#memory;
    for (const index of this.#judge.undecided(expander.rows, count))
      this.undecided.push(this.size + index);
    // A search on disk does not know yet which of them are new.
    const { apart } = this.samples;
    const first = this.#form.storeIn ? Infinity : Math.ceil(this.size / apart) * apart;
    for (let number = first; number < this.size + count; number += apart)
      this.samples.add(number, this.steps.read(expander.rows + (number - this.size) * rowSize));
    this.rows.add(expander.rows, count);
    this.size += count;
  }

  #checkDeadlocks(from: number, at: number, end: number): void {
    for (let index = at; index < end; index++)
      if (!this.expander.isAliveAt(index))
        this.#checkDeadlock(this.#blockAt(index), () => this.indexPathTo(from + index));
  }

  #blockAt(index: number): Int32Array {
    return this.steps.read(this.expander.block + index * this.#memory.rowSize);
  }

  /** Checks the labels of the steps that the loops have found. */
  #checkLabels(from: number): void {
    const { expander } = this;
    const { infos } = expander;
    for (let at = 0; at < infos.length; at += INFO) {
      const decided = this.compiled.propertyChecker.decidedByLabel(expander.labelOf(at / INFO));
      const number = from + infos[at + ORIGIN]!;
      if (decided.length > 0)
        this.#decide(decided, () => this.indexPathTo(number), infos[at + NUMBER]!);
    }
  }

  /** Checks the properties of one step. @param indexPath leads to the state before it */
  #checkStep(state: Int32Array, step: Step, indexPath: () => IndexPath): void {
    const { propertyChecker } = this.compiled;
    const decided = [
      ...(propertyChecker.checksLabels ? propertyChecker.decidedByLabel(step.label) : []),
      ...(propertyChecker.checksTransitions
        ? propertyChecker.decidedByTransition(state, step.state)
        : []),
    ];
    this.#decide(decided, indexPath, step.number);
  }

  /**
   * Checks the properties of the states found since the last call, at the end of a round. Yields now and then: a predicate may be slow.
   */
  *checkNewStates(): Generator<void, void, void> {
    const { undecided } = this;
    this.undecided = [];
    const { rows } = this.expander;
    for (const [at, number] of undecided.entries()) {
      if (at % SLICE === 0) yield;
      if (this.isAborted || number >= this.goal.mostStates) break;
      this.rows.copy(number, 1, rows);
      this.#at = { first: number, count: 1, address: rows };
      this.#decide(this.#judge.decidedBy(rows, number), () => this.indexPathTo(number));
    }
  }

  #checkDeadlock(state: Int32Array, indexPath: () => IndexPath): void {
    const { propertyChecker } = this.compiled;
    if (propertyChecker.checksDeadlocks)
      this.#decide(propertyChecker.decidedByDeadlock(state), indexPath);
  }

  #decide(properties: readonly number[], indexPath: () => IndexPath, step?: number): void {
    for (const property of properties) {
      if (this.found.some((one) => one.property === property)) continue;
      this.compiled.propertyChecker.drop(property);
      this.found.push({ property, indexPath, step });
      this.hasEnough ||= this.goal.isEnough(this.found.map((one) => one.property));
    }
  }

  indexPathTo(state: number): IndexPath {
    return this.#parents.indexPathTo(state);
  }

  /** The state with a number, from 0 in the order in which they were found. Its row must have been kept. */
  stateAt(number: number): Int32Array {
    const { rows } = this.expander;
    this.rows.copy(number, 1, rows);
    return this.steps.read(rows);
  }

  /**
   * Says which state is checked next: if a function of the model fails, then there. Returns the state.
   * @param frontier the number of states that are left
   */
  moveTo(number: number, frontier: number): Int32Array {
    const state = this.stateAt(number);
    this.#at = { first: number, count: 1, address: this.expander.block };
    this.rows.copy(number, 1, this.expander.block);
    this.frontier = frontier;
    return state;
  }

  /** Begins a random walk in an initial state, given by its number. */
  beginWalk(start: number): void {
    this.#walk = [start];
    this.#walked ??= [];
  }

  /** The steps that a random walk may take from its last state. */
  successorsOf(state: Int32Array): readonly Step[] {
    const steps = this.expander.stepsFrom(state, true);
    this.#refuseFailure();
    if (!this.expander.isAliveAt(0)) this.#checkDeadlock(state, this.#indexPathOfWalk());
    return steps;
  }

  /** Takes a step of a random walk, and checks it and the state that it leads to. */
  walk(state: Int32Array, step: Step): void {
    const walked = this.#walked!;
    walked[step.label] = (walked[step.label] ?? 0) + 1;
    this.#checkStep(state, step, this.#indexPathOfWalk());
    this.#walk!.push(step.number);
    const decided = this.compiled.propertyChecker.decidedByState(step.state);
    if (this.#add(step.state) && this.size > this.goal.mostStates) this.stop('states');
    else this.#decide(decided, this.#indexPathOfWalk());
  }

  /** The way of the random walk up to now. */
  #indexPathOfWalk(): () => IndexPath {
    const walk = this.#walk!;
    const { length } = walk;
    return () => walk.slice(0, length);
  }

  /** @throws FunctionFailed if a function of the model threw an exception in a step */
  #refuseFailure(): void {
    if (this.expander.cuts.at(-1) !== 0)
      throw new FunctionFailed(
        'A function of the model failed, but not when it was run again. A model must be pure: the same input must always give the same answer.',
      );
  }

  /** The way to the first state in which the model or a property throws an exception; undefined if none does now. */
  indexPathToFailure(): IndexPath | undefined {
    if (this.#walk !== undefined) return this.#walk;
    const { first, count, address } = this.#at;
    const { rowSize } = this.#memory;
    const states = Array.from({ length: count }, (_, at) =>
      this.steps.read(address + at * rowSize),
    );
    const failing = states.findIndex((state) => this.#isFailing(state));
    return failing < 0 ? undefined : this.indexPathTo(first + failing);
  }

  #isFailing(state: Int32Array): boolean {
    const { propertyChecker } = this.compiled;
    const { expander } = this;
    try {
      const failures = expander.cuts.at(-1)!;
      const steps = expander.stepsFrom(state, true);
      if (expander.cuts.at(-1)! > failures) return true;
      if (!expander.isAliveAt(0)) propertyChecker.decidedByDeadlock(state);
      propertyChecker.decidedByInitial(state);
      if (propertyChecker.checksTransitions)
        for (const next of steps) propertyChecker.decidedByTransition(state, next.state);
      for (const demand of propertyChecker.demands) {
        demand.isMet(state);
        demand.isRaised(state);
      }
      return false;
    } catch (error) {
      if (error instanceof FunctionFailed) return true;
      throw error;
    }
  }

  /** Some of the states, evenly spread, in the order in which they were found. */
  sampled(): readonly StateForm[] {
    return this.samples.states.map((state) => this.compiled.formOf(state));
  }
}
