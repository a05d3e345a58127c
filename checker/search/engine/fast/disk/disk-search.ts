import type { Exploration } from '../../engine.ts';
import { hasRoomFor, megabytesToResume } from '../../limits/run-within.ts';
import type { SearchOptions } from '../../result.ts';
import type { CompiledModel, EngineConfiguration } from '../compiled-model.ts';
import type { KernelMemory } from '../kernel/kernel-memory.ts';
import type { Search, Store } from '../search/search.ts';
import { VisitedSet } from '../search/visited-set.ts';
import { DEFAULT_LAYOUT, type Layout } from '../slots/slots.ts';
import { CallLog } from './call-log.ts';
import { DiskParentPointers, PARENT_BYTES } from './disk-parent-pointers.ts';
import { DiskRows } from './disk-rows.ts';
import type { Checkpoint, Folder } from './folder.ts';
import { FINGERPRINT_BYTES, NewFingerprints } from './new-fingerprints.ts';

/** The least time between two checkpoints, in seconds, and as a multiple of the time for the last one. */
const INTERVAL = 1;
const SHARE = 20;

/** The fewest checkpoints within a time limit, so that a search advances even if it is always stopped soon. */
const CHECKPOINTS = 4;

/** With more states than this, the size of a round does not depend on their number, see `breadthFirst`. */
const FIXED_ROUNDS = 2 ** 21;

/** So many new states and keys may always be in memory. */
const FEWEST_NEW = 2 ** 18;
const FEWEST_KEYS = 2 ** 20;

/**
 * What a breadth-first search on disk does besides. In files are the keys and origins of all states, and the rows of two depths; in memory are the
 * states that are not stored yet, and a set of keys, which is emptied when memory is full. From then on the search finds some states again as if
 * they were new: `#store` leaves these copies out.
 */
export class DiskSearch {
  readonly #compiled: CompiledModel;
  readonly #layout: Layout;
  readonly #options: SearchOptions;
  readonly #folder: Folder;
  readonly #seconds: () => number;
  readonly #calls: CallLog;
  readonly #keys = new VisitedSet();
  readonly #parents: DiskParentPointers;
  readonly #rows: DiskRows;
  readonly search: Search;
  /** The number of states in the last checkpoint. */
  savedStates: number;
  /** The number of stored states, and for how many they stand without symmetry. */
  #stored = 0;
  #unreduced = 0;
  /** So many of the first keys in the file are not in the set. */
  #forgotten = 0;
  /** How many keys are in the set; and the size of the search when they were counted. */
  #held = 0;
  #size = 0;
  /** The most new states and keys that were in memory while there was room. */
  #mostNew = FEWEST_NEW;
  #mostKeys = FEWEST_KEYS;
  /** How many decided properties have a way that depends on no number. */
  #fixed = 0;
  #savedAt = 0;
  #saving = 0;
  /** The level being expanded, from when it was first looked at. */
  #level = { at: 0, end: 0, seconds: 0 };

  /** @param searchIn makes the search, with its states here */
  constructor(
    compiled: CompiledModel,
    { layout = DEFAULT_LAYOUT }: EngineConfiguration,
    options: SearchOptions,
    folder: Folder,
    seconds: () => number,
    searchIn: (storeIn: (memory: KernelMemory) => Store) => Search,
  ) {
    this.#compiled = compiled;
    this.#layout = layout;
    this.#options = options;
    this.#folder = folder;
    this.#seconds = seconds;
    this.#calls = new CallLog(compiled);
    this.#parents = new DiskParentPointers(folder.file('origins'));
    this.savedStates = folder.saved?.states ?? 0;
    let rows: DiskRows | undefined;
    this.search = searchIn((memory) => {
      rows = new DiskRows(memory, folder);
      return { keys: this.#keys, rows, parents: this.#parents };
    });
    if (rows === undefined) throw new Error('a search on disk has its rows there');
    this.#rows = rows;
    this.search.mustAdvance = true;
  }

  /** Begins the search, or goes on with it. */
  *start(): Generator<void, { readonly at: number; readonly end: number }, void> {
    const { search } = this;
    const { saved } = this.#folder;
    if (saved !== undefined) {
      yield* this.#restore(saved);
      return saved;
    }
    search.start();
    yield* this.#store(0);
    return { at: 0, end: search.size };
  }

  *endRound(at: number, end: number): Generator<void, void, void> {
    const { search } = this;
    const { mostStates } = search.goal;
    const begun = this.#seconds();
    if (search.size > mostStates && this.#forgotten > 0) {
      yield* this.#store();
      if (search.stopped === 'states' && search.size <= mostStates) search.stopped = undefined;
    }
    yield* search.checkNewStates();
    if (search.isAborted) return;
    const isDue = this.#isDue();
    const { isFull, isCrowded } = this.#memoryLeft();
    const isUncertain = this.#forgotten > 0 && (search.isOver || search.size < FIXED_ROUNDS);
    if (at === end || isDue || isFull || isCrowded || isUncertain) yield* this.#store();
    if (search.isAborted) return;
    if (isFull) {
      this.#keys.clear();
      this.#held = 0;
      this.#forgotten = this.#stored;
    }
    if ((isDue || at === search.size) && !search.isOver) {
      this.#save(at, end);
      this.#savedAt = this.#seconds();
      this.#saving = this.#savedAt - begun;
    }
    this.#showProgress(at, end);
  }

  #isDue(): boolean {
    const { limits, disk: { interval = INTERVAL } = {} } = this.#options;
    const pause = Math.max(interval, interval * SHARE * this.#saving);
    const most = (limits.seconds ?? Infinity) / CHECKPOINTS;
    return this.#seconds() - this.#savedAt >= Math.min(pause, most);
  }

  /** Whether the set of keys is to be emptied, and whether new states are to be stored. Then others can take their memory. */
  #memoryLeft(): { readonly isFull: boolean; readonly isCrowded: boolean } {
    const { search } = this;
    const added = search.size - this.#stored;
    this.#held += search.size - this.#size;
    this.#size = search.size;
    const { mostKeys } = this.#options.disk ?? {};
    if (mostKeys !== undefined) return { isFull: this.#held >= mostKeys, isCrowded: false };
    if (!hasRoomFor(this.#options, 0))
      return { isFull: this.#held >= this.#mostKeys, isCrowded: added >= this.#mostNew };
    this.#mostNew = Math.max(this.#mostNew, added);
    this.#mostKeys = Math.max(this.#mostKeys, this.#held);
    return { isFull: false, isCrowded: false };
  }

  /** Puts the new states into the files, but for copies of those that the set has forgotten. @param depth that of the new states */
  *#store(depth = this.search.depth + 1): Generator<void, void, void> {
    const { search } = this;
    const { found, samples, expander } = search;
    const { symmetry } = this.#compiled;
    const first = this.#stored;
    const keys = new NewFingerprints(search.size - first, (index) =>
      this.#rows.keyOf(first + index),
    );
    const file = this.#folder.file('keys');
    for (const _ of keys.compare(file, this.#forgotten)) {
      yield;
      if (search.isAborted) return;
    }
    this.#folder.refuseSuccessor();
    // These ways are found by numbers that will change.
    for (; this.#fixed < found.length; this.#fixed++) {
      const one = found[this.#fixed]!;
      const indexPath = one.indexPath();
      found[this.#fixed] = { ...one, indexPath: () => indexPath };
    }
    const numbers = new Set(search.undecided);
    search.undecided = [];
    let number = first;
    for (let old = first; old < search.size; old++) {
      if (keys.isKnown(old - first)) {
        symmetry?.states.canonicalize(search.stateAt(old));
        expander.unreduced -= symmetry?.orbit ?? 0;
        continue;
      }
      if (numbers.has(old)) search.undecided.push(number);
      // The initial states were sampled when they were added.
      if (depth > 0 && number % samples.apart === 0) samples.add(number, search.stateAt(old));
      number++;
    }
    const isKept = (index: number) => !keys.isKnown(index);
    keys.store(file);
    this.#rows.store(depth, isKept);
    this.#parents.store(isKept);
    this.#stored = number;
    this.#unreduced = expander.unreduced;
    search.size = number;
    this.#size = number;
  }

  #save(at: number, end: number): void {
    const { depth, levels, found, samples, expander } = this.search;
    this.#calls.store(this.#folder.file('calls'));
    const checkpoint: Checkpoint = {
      ...{ states: this.#stored, at, end, depth, levels, layout: this.#layout },
      ...{ unreduced: expander.unreduced, transitions: expander.transitions },
      taken: Array.from(expander.taken(), (times) => times ?? 0),
      cuts: [...expander.cuts],
      found: found.map(({ property, indexPath, step }) => ({
        property,
        indexPath: indexPath(),
        step,
      })),
      apart: samples.apart,
      sampled: samples.states.map((state) => [...state]),
    };
    this.#folder.save(checkpoint, ['keys', 'origins', 'calls', ...this.#rows.filesFrom(at)]);
    this.savedStates = this.#stored;
    this.search.mustAdvance = false;
  }

  *#restore(saved: Checkpoint): Generator<void, void, void> {
    const { search } = this;
    const { states } = saved;
    const megabytes = this.#folder.bytes / 2 ** 20;
    search.size = states;
    search.disk = { megabytes, share: 0, secondsLeft: 0, isRestoring: true };
    try {
      for (const share of this.#calls.repeat(this.#folder.file('calls'))) {
        if (share === undefined) throw this.#folder.otherAnswers;
        const seconds = this.#seconds();
        const secondsLeft = (seconds * (1 - share)) / share;
        search.restored = { states, seconds };
        search.disk = { megabytes, share, secondsLeft, isRestoring: true };
        yield;
        if (search.isOver) break;
      }
    } finally {
      // If the model is another one now, any error is a consequence.
      this.#folder.refuseOtherReadings();
    }
    if (search.isOver) search.restored = undefined;
    else this.#resume(saved);
  }

  #resume(saved: Checkpoint): void {
    const { search } = this;
    const { states, depth, levels, found, apart, sampled, unreduced } = saved;
    search.restored = { states, seconds: this.#seconds() };
    search.disk = undefined;
    search.depth = depth;
    search.levels.push(...levels);
    search.found.push(
      ...found.map(({ indexPath, ...one }) => ({
        step: undefined,
        ...one,
        indexPath: () => indexPath,
      })),
    );
    search.samples.apart = apart;
    search.samples.states = sampled.map((state) => Int32Array.from(state));
    search.expander.resume(saved.transitions, saved.taken, saved.cuts);
    search.expander.unreduced = unreduced;
    this.#rows.resume(saved);
    this.#stored = states;
    this.#size = states;
    this.#unreduced = unreduced;
    this.#forgotten = states;
    this.#fixed = found.length;
  }

  /** What a report says of a search on disk. */
  get figures(): Pick<Exploration, 'bytesPerState' | 'restored' | 'lacking' | 'isOutdated'> {
    const { restored, stopped } = this.search;
    return {
      ...{ restored, isOutdated: this.#folder.isOutdated },
      bytesPerState: FINGERPRINT_BYTES + PARENT_BYTES,
      ...(stopped === 'memory' && {
        lacking: { states: this.savedStates, megabytes: megabytesToResume() },
      }),
    };
  }

  #showProgress(at: number, end: number): void {
    const seconds = this.#seconds();
    if (this.#level.end !== end) this.#level = { at, end, seconds };
    const share = (at - this.#level.at) / Math.max(1, end - this.#level.at);
    const passed = seconds - this.#level.seconds;
    const secondsLeft = share === 0 ? 0 : (passed * (1 - share)) / share;
    this.search.disk = { megabytes: this.#folder.bytes / 2 ** 20, share, secondsLeft };
  }

  /**
   * Completes the counts of a search that was stopped.
   * @throws UsageError if another process has taken over the folder
   */
  finish(): void {
    this.#folder.refuseSuccessor();
    const { search } = this;
    if (this.#forgotten === 0 || search.disk?.isRestoring) return;
    // Some of the others may be copies.
    search.size = this.#stored;
    search.expander.unreduced = this.#unreduced;
  }
}
