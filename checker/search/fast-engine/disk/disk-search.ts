/**
 * Implements `--disk`: keeps the states of a breadth-first search in files and writes checkpoints, so that the search can outgrow memory
 * and resume after it was stopped.
 */

import { InternalError } from '../../../language/errors.ts';
import type { Exploration } from '../../engine/engine.ts';
import type { SearchOptions } from '../../engine/result.ts';
import { hasMemoryLeft, megabytesToResume } from '../../engine/run-within.ts';
import type { SlotLayout } from '../../engine/slot-layout.ts';
import type { CompiledModel } from '../compiled-model.ts';
import { type Search, type StateStore, withFixedPath } from '../core/search.ts';
import { VisitedSet } from '../core/visited-set.ts';
import type { EngineConfiguration } from '../engine-configuration.ts';
import type { KernelMemory } from '../kernel/kernel-memory.ts';
import { DEFAULT_LAYOUT } from '../slots/slots.ts';
import { CallLog } from './call-log.ts';
import { DiskParentPointers, PARENT_BYTES } from './disk-parent-pointers.ts';
import { DiskRows } from './disk-rows.ts';
import type { Checkpoint, Folder } from './folder.ts';
import { FINGERPRINT_BYTES, NewFingerprints } from './new-fingerprints.ts';

/** The names of two data files, which are fixed by the file format. */
const FINGERPRINTS = 'keys';
const PARENTS = 'origins';

/** The minimum time between checkpoints, in seconds and as a multiple of the time that the last one took. */
const INTERVAL = 1;
const COST_FACTOR = 20;

/** The minimum number of checkpoints within a time limit, so that even a series of short runs makes progress. */
const CHECKPOINTS = 4;

/** Above this number of states, the batches of states (rounds) have a fixed size; see `breadthFirst`. */
const FIXED_ROUNDS = 2 ** 21;

/** The numbers of new states and of fingerprints that may always stay in memory. */
const MIN_NEW = 2 ** 18;
const MIN_IN_MEMORY = 2 ** 20;

/**
 * Files hold the fingerprints and parent pointers of all states, and the rows (encoded states) of two levels. Memory holds the states that
 * are not yet stored, and a visited set that is emptied when memory is full. After that, the search takes some old states for new ones, and
 * `#store` removes these duplicates (delayed duplicate detection).
 */
export class DiskSearch {
  readonly #layout: SlotLayout;
  readonly #options: SearchOptions;
  readonly #folder: Folder;
  readonly #seconds: () => number;
  readonly #calls: CallLog;
  readonly #visited = new VisitedSet();
  readonly #parents: DiskParentPointers;
  readonly #rows: DiskRows;
  readonly search: Search;
  /** The number of states in the last checkpoint. */
  savedStates: number;
  /** The number of stored states, and the number that they represent under symmetry. */
  #storedCount = 0;
  #unreduced = 0;
  /** The number of fingerprints at the start of the file that have been evicted from the visited set. */
  #evicted = 0;
  /** The number of fingerprints in the visited set, and the size of the search when they were last counted. */
  #inMemory = 0;
  #size = 0;
  /** The largest numbers of new states and of fingerprints that have fitted into memory. */
  #maxNew = MIN_NEW;
  #maxInMemory = MIN_IN_MEMORY;
  /** The number of violations and witnesses whose index paths have been computed, and so survive a renumbering of states. */
  #fixedPaths = 0;
  #savedAt = 0;
  #saveSeconds = 0;
  /** The level being expanded, with the position and time at which it was first seen. */
  #level = { start: 0, end: 0, seconds: 0 };

  /** @param createSearch creates the search, given a factory for its store */
  constructor(
    compiled: CompiledModel,
    { layout = DEFAULT_LAYOUT }: EngineConfiguration,
    options: SearchOptions,
    folder: Folder,
    seconds: () => number,
    createSearch: (storeIn: (memory: KernelMemory) => StateStore) => Search,
  ) {
    this.#layout = layout;
    this.#options = options;
    this.#folder = folder;
    this.#seconds = seconds;
    this.#calls = new CallLog(compiled);
    this.#parents = new DiskParentPointers(folder.file(PARENTS));
    this.savedStates = folder.saved?.states ?? 0;
    let rows: DiskRows | undefined;
    this.search = createSearch((memory) => {
      rows = new DiskRows(memory, folder);
      return { visited: this.#visited, rows, parents: this.#parents };
    });
    if (rows === undefined) throw new InternalError('the search did not create its store on disk');
    this.#rows = rows;
    this.search.awaitsCheckpoint = true;
  }

  *start(): Generator<void, { readonly cursor: number; readonly end: number }, void> {
    const { search } = this;
    const { saved: checkpoint } = this.#folder;
    if (checkpoint !== undefined) {
      yield* this.#restore(checkpoint);
      return { cursor: checkpoint.at, end: checkpoint.end };
    }
    search.start();
    yield* this.#store(0);
    return { cursor: 0, end: search.size };
  }

  *endRound(cursor: number, end: number): Generator<void, void, void> {
    const { search } = this;
    const { maxStates } = search.limits;
    const startedAt = this.#seconds();
    if (search.size > maxStates && this.#evicted > 0) {
      yield* this.#store();
      if (search.stopped === 'states' && search.size <= maxStates) search.stopped = undefined;
    }
    yield* search.checkNewStates();
    if (search.isAborted) return;
    const isDue = this.#isDue();
    const { isFull, hasTooManyNew } = this.#checkMemory();
    const mayHaveDuplicates = this.#evicted > 0 && (search.isOver || search.size < FIXED_ROUNDS);
    if (cursor === end || isDue || isFull || hasTooManyNew || mayHaveDuplicates)
      yield* this.#store();
    if (search.isAborted) return;
    if (isFull) {
      this.#visited.clear();
      this.#inMemory = 0;
      this.#evicted = this.#storedCount;
    }
    if ((isDue || cursor === search.size) && !search.isOver) {
      this.#save(cursor, end);
      this.#savedAt = this.#seconds();
      this.#saveSeconds = this.#savedAt - startedAt;
    }
    this.#showProgress(cursor, end);
  }

  #isDue(): boolean {
    const { limits, disk: { interval = INTERVAL } = {} } = this.#options;
    const pause = Math.max(interval, interval * COST_FACTOR * this.#saveSeconds);
    const max = (limits.seconds ?? Infinity) / CHECKPOINTS;
    return this.#seconds() - this.#savedAt >= Math.min(pause, max);
  }

  /** Decides whether to free memory by emptying the visited set (`isFull`) or by storing the new states (`hasTooManyNew`). */
  #checkMemory(): { readonly isFull: boolean; readonly hasTooManyNew: boolean } {
    const { search } = this;
    const newCount = search.size - this.#storedCount;
    this.#inMemory += search.size - this.#size;
    this.#size = search.size;
    const { maxFingerprints } = this.#options.disk ?? {};
    if (maxFingerprints !== undefined)
      return { isFull: this.#inMemory >= maxFingerprints, hasTooManyNew: false };
    if (!hasMemoryLeft(this.#options))
      return {
        isFull: this.#inMemory >= this.#maxInMemory,
        hasTooManyNew: newCount >= this.#maxNew,
      };
    this.#maxNew = Math.max(this.#maxNew, newCount);
    this.#maxInMemory = Math.max(this.#maxInMemory, this.#inMemory);
    return { isFull: false, hasTooManyNew: false };
  }

  /** Writes the new states to the files, except duplicates of evicted states. @param depth the depth of the new states */
  *#store(depth = this.search.depth + 1): Generator<void, void, void> {
    const { search } = this;
    const { discoveries, samples, expander } = search;
    const { symmetry } = search.compiled;
    const first = this.#storedCount;
    const fingerprints = new NewFingerprints(search.size - first, (index) =>
      this.#rows.fingerprintOf(first + index),
    );
    const file = this.#folder.file(FINGERPRINTS);
    for (const _ of fingerprints.compare(file, this.#evicted)) {
      yield;
      if (search.isAborted) return;
    }
    this.#folder.requireLock();
    // These paths depend on state numbers, which are about to change.
    for (; this.#fixedPaths < discoveries.length; this.#fixedPaths++)
      discoveries[this.#fixedPaths] = withFixedPath(discoveries[this.#fixedPaths]!);
    const numbers = new Set(search.unchecked);
    search.unchecked = [];
    let number = first;
    for (let old = first; old < search.size; old++) {
      if (fingerprints.isKnown(old - first)) {
        symmetry?.states.canonicalize(search.stateAt(old));
        expander.unreduced -= symmetry?.orbit ?? 0;
        continue;
      }
      if (numbers.has(old)) search.unchecked.push(number);
      // The initial states were sampled when they were added.
      if (depth > 0 && number % samples.stride === 0) samples.add(number, search.stateAt(old));
      number++;
    }
    const isKept = (index: number) => !fingerprints.isKnown(index);
    fingerprints.store(file);
    this.#rows.store(depth, isKept);
    this.#parents.store(isKept);
    this.#storedCount = number;
    this.#unreduced = expander.unreduced;
    search.size = number;
    this.#size = number;
  }

  #save(cursor: number, end: number): void {
    const { depth, levels, discoveries, samples, expander, steps, compiled } = this.search;
    this.#calls.store(this.#folder.file('calls'));
    const checkpoint: Checkpoint = {
      states: this.#storedCount,
      at: cursor,
      end,
      depth,
      levels,
      layout: this.#layout,
      unreduced: expander.unreduced,
      transitions: expander.transitions,
      taken: Array.from(expander.stepCounts(), (times) => times ?? 0),
      cuts: [...expander.pruned],
      neededLimits: compiled.protocol
        ? [...steps.results.neededLimits(compiled.protocol.guards)]
        : [],
      found: discoveries.map((entry) => ({ ...entry, indexPath: entry.indexPath() })),
      apart: samples.stride,
      sampled: samples.states.map((state) => [...state]),
      first: samples.first.map((state) => [...state]),
    };
    const rowFiles = this.#rows.filesFrom(cursor);
    this.#folder.save(checkpoint, [FINGERPRINTS, PARENTS, 'calls', ...rowFiles]);
    this.savedStates = this.#storedCount;
    this.search.awaitsCheckpoint = false;
  }

  *#restore(checkpoint: Checkpoint): Generator<void, void, void> {
    const { search } = this;
    const { states } = checkpoint;
    const megabytes = this.#folder.bytes / 2 ** 20;
    search.size = states;
    search.expander.unreduced = checkpoint.unreduced;
    search.disk = { megabytes, share: 0, secondsLeft: 0, isRestoring: true };
    try {
      for (const fraction of this.#calls.replay(this.#folder.file('calls'))) {
        if (fraction === undefined) throw this.#folder.replayMismatch;
        const seconds = this.#seconds();
        const secondsLeft = (seconds * (1 - fraction)) / fraction;
        search.restored = { states, seconds };
        search.disk = { megabytes, share: fraction, secondsLeft, isRestoring: true };
        yield;
        if (search.isOver) break;
      }
    } finally {
      // If the model's inputs (files and environment variables) have changed, any other error is only a consequence of that.
      this.#folder.requireSameInputs();
    }
    if (search.isOver) search.restored = undefined;
    else this.#resume(checkpoint);
  }

  #resume(checkpoint: Checkpoint): void {
    const { search } = this;
    const { states, depth, levels, unreduced } = checkpoint;
    search.restored = { states, seconds: this.#seconds() };
    search.disk = undefined;
    search.depth = depth;
    search.levels.push(...levels);
    for (const { property, indexPath, step } of checkpoint.found)
      search.discoveries.push({ property, indexPath: () => indexPath, step });
    search.samples.stride = checkpoint.apart;
    search.samples.states = checkpoint.sampled.map((state) => Int32Array.from(state));
    search.samples.first = checkpoint.first.map((state) => Int32Array.from(state));
    search.expander.resume(checkpoint.transitions, checkpoint.taken, checkpoint.cuts);
    search.steps.results.earlierLimits = checkpoint.neededLimits;
    this.#rows.resume(checkpoint);
    this.#storedCount = states;
    this.#size = states;
    this.#unreduced = unreduced;
    this.#evicted = states;
    this.#fixedPaths = checkpoint.found.length;
  }

  get statistics(): Pick<
    Exploration,
    'bytesPerState' | 'restored' | 'memoryNeeded' | 'isOutdated'
  > {
    const { restored, stopped } = this.search;
    return {
      restored,
      isOutdated: this.#folder.isOutdated,
      bytesPerState: FINGERPRINT_BYTES + PARENT_BYTES,
      ...(stopped === 'memory' && {
        memoryNeeded: { states: this.savedStates, megabytes: megabytesToResume() },
      }),
    };
  }

  #showProgress(cursor: number, end: number): void {
    const seconds = this.#seconds();
    if (this.#level.end !== end) this.#level = { start: cursor, end, seconds };
    const fraction = (cursor - this.#level.start) / Math.max(1, end - this.#level.start);
    const elapsed = seconds - this.#level.seconds;
    const secondsLeft = fraction === 0 ? 0 : (elapsed * (1 - fraction)) / fraction;
    this.search.disk = { megabytes: this.#folder.bytes / 2 ** 20, share: fraction, secondsLeft };
  }

  /** Finalises the counts of a search that was stopped. @throws UsageError if another process has taken over the folder */
  finish(): void {
    this.#folder.requireLock();
    const { search } = this;
    if (this.#evicted === 0 || search.disk?.isRestoring) return;
    // The states that are not yet stored may include duplicates.
    search.size = this.#storedCount;
    search.expander.unreduced = this.#unreduced;
  }
}
