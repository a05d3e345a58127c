/** One thread's part of a parallel search: the ordinary search with another store, which reports the counts and discoveries of all threads. */

import { range } from '../../language/collections.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { SearchOptions, Stop } from '../engine/result.ts';
import { stopConditionFor } from '../engine/stop-condition.ts';
import type { CompiledModel } from '../fast-engine/compiled-model.ts';
import type { IndexPath } from '../fast-engine/core/parent-pointers.ts';
import { ANY_STEP, Search } from '../fast-engine/core/search.ts';
import type { KernelMemory, SlotSize } from '../fast-engine/kernel/kernel-memory.ts';
import { MAX_BLOCK } from '../fast-engine/size-limits.ts';
import { hashByContents } from './hashes/hash-tables.ts';
import { slotContents } from './hashes/slot-contents.ts';
import { ENTRY_BYTES, ROOT, SPAN } from './shared/ancestry.ts';
import {
  LevelScheduler,
  type SharedDiscovery,
  type SharedProgress,
  type StateRange,
} from './shared/scheduler.ts';
import type { SearchMemory } from './shared/search-memory.ts';
import { rankOf } from './shared/signature-ranks.ts';
import { SightingWatch } from './sightings.ts';
import { StealCost } from './steal-cost.ts';
import { ThreadStore } from './thread-store.ts';

/** A thread's place in a search. Threads are numbered from 0. */
export interface Membership {
  readonly shared: SearchMemory;
  readonly thread: number;
}

export class ThreadSearch extends Search {
  readonly scheduler: LevelScheduler;
  /** The number of states that this thread has expanded. */
  expanded = 0;
  readonly #thread: number;
  readonly #store: ThreadStore;
  readonly #stealCost = new StealCost();
  readonly #sightings = new SightingWatch();
  #progress: SharedProgress;

  constructor(
    compiled: CompiledModel,
    configuration: Configuration,
    options: SearchOptions,
    slotSize: SlotSize,
    { shared, thread }: Membership,
  ) {
    let store: ThreadStore | undefined;
    const storeIn = (memory: KernelMemory, search: Search) => {
      const contents = slotContents(compiled, configuration.environment.network);
      hashByContents(memory, compiled.slots, contents);
      const row = memory.reserve(memory.rowSize);
      if (compiled.symmetry)
        compiled.symmetry.permutations.sharedOrder = {
          rankOf: (hash) => rankOf(shared.ranks, hash),
          keyOf: (state) => search.fingerprintOf(state, row),
        };
      store = new ThreadStore(search, memory, shared, thread);
      return store;
    };
    // The scheduler applies the limits on states and depth.
    const isEnough = stopConditionFor(configuration, options);
    const storage = { slotSize, isOrdered: true, keepsRows: false, storeIn };
    super(compiled, { maxStates: Infinity, maxDepth: Infinity, isEnough }, storage);
    this.scheduler = new LevelScheduler(shared.scheduler, thread, options.limits);
    this.#thread = thread;
    this.#store = store!;
    this.#progress = this.scheduler.readProgress();
  }

  override get states(): number {
    return Math.max(this.size, this.#progress.states);
  }

  override get transitions(): number {
    return this.#progress.transitions;
  }

  override countUnreduced(): number {
    return this.#progress.unreduced;
  }

  override get bytes(): number {
    return this.size * (ENTRY_BYTES + this.#store.visited.bytes / Math.max(1, this.states));
  }

  /** All threads sample the same states, so that their findings about them can be compared. */
  override get sampleRange(): StateRange {
    const { deepState, states } = this.#progress;
    const index = deepState % SPAN;
    return { first: deepState - index - this.#store.offset, count: Math.min(states, index + 1) };
  }

  override stop(reason: Stop): void {
    super.stop(reason);
    this.scheduler.end(reason);
  }

  override end(): void {
    super.end();
    this.scheduler.end('enough');
  }

  override indexPathTo(state: number): IndexPath {
    return this.#sightings.watch(() => super.indexPathTo(state));
  }

  *slices(): Generator<void, void, void> {
    const slices = this.#run();
    while (!this.#sightings.watch(() => slices.next().done)) yield;
  }

  *#run(): Generator<void, void, void> {
    if (this.#thread === 0) this.start();
    this.#finishBlock(0);
    while (!this.isOver && this.#progress.ending === undefined) {
      const block = this.scheduler.take(this.#stealCost.estimate);
      // This comes between the two, because a witness of an earlier level is shorter than any that the block can give.
      this.#catchUp();
      if (block && !this.isOver) yield* this.#expandBlock(block);
      yield;
    }
    this.#catchUp();
    if (!this.isOver) yield* this.#revisitSightings();
  }

  *#expandBlock(block: StateRange): Generator<void, void, void> {
    const { size } = this;
    const first = block.first - this.#store.offset;
    const isStolen = !this.#store.hasRow(first);
    this.#stealCost.beginBlock();
    this.expand(first, first + block.count);
    if (this.#sightings.takeSighting()) this.scheduler.addSighting(block);
    yield* this.checkNewStates();
    this.#stealCost.endBlock(block.count, isStolen);
    this.expanded += block.count;
    if (!this.isAborted) this.#finishBlock(size);
  }

  /** @param firstNew the number of the first state that this thread has not published yet */
  #finishBlock(firstNew: number): void {
    const { offset } = this.#store;
    if (this.#sightings.takeSighting())
      this.scheduler.addSighting({ first: offset + firstNew, count: this.size - firstNew });
    this.scheduler.finish({
      states: this.size,
      transitions: this.expander.transitions,
      unreduced: this.expander.unreduced,
      expanded: this.expanded,
      discoveries: this.discoveries.map(({ property, state, step }) => ({
        property,
        state: offset + state!,
        isStep: step !== undefined,
      })),
    });
  }

  #catchUp(): void {
    this.#progress = this.scheduler.readProgress();
    const { states, expanded, depth, discoveries, ending } = this.#progress;
    this.depth = depth;
    this.frontier = states - expanded;
    for (const discovery of discoveries) this.#adopt(discovery);
    this.isDone ||= ending === 'enough';
    if (!this.isDone && ending !== 'complete' && ending !== 'enough') this.stopped ??= ending;
  }

  /** If two threads decide a property in the same level, the first to publish it wins, so that all report on the same trace. */
  #adopt({ property, state, isStep }: SharedDiscovery): void {
    const number = state - this.#store.offset;
    const rival = this.discoveries.findIndex(
      (own) => own.property === property && own.state !== number,
    );
    if (rival >= 0) this.discoveries.splice(rival, 1);
    this.record([property], number, isStep ? ANY_STEP : undefined);
  }

  /**
   * Calls the model and the properties wherever a thread has had a first sighting. All threads also do so in one common state with a
   * step, so a property that reads the same values throughout each thread reads the same in all.
   */
  *#revisitSightings(): Generator<void, void, void> {
    const { ancestry, rebuilder } = this.#store;
    const { deepState } = this.#progress;
    const parent = ancestry.parentOf(deepState);
    const common = { first: parent < ROOT ? parent : deepState, count: 1 };
    for (const { first, count } of [...this.scheduler.readSightings(), common])
      for (let from = first; from < first + count && !this.isOver; from += MAX_BLOCK)
        yield* this.#revisit(
          rebuilder.statesOf(range(from, Math.min(first + count, from + MAX_BLOCK))),
        );
  }

  *#revisit(states: readonly Int32Array[]): Generator<void, void, void> {
    for (const state of states) {
      if (this.isOver) return;
      const steps = this.expander.stepsFrom(state);
      this.compiled.propertyChecker.evaluateAll(state, steps, !this.expander.canStep(0));
      yield;
    }
  }
}
