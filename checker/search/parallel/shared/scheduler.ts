/** Hands out the states of one level after another, and passes counts and discoveries between the threads. One lock guards all of it. */

import { range } from '../../../language/collections.ts';
import type { SearchLimits, Stop } from '../../engine/result.ts';
import { sizeLimits } from '../../fast-engine/size-limits.ts';
import { SPAN } from './ancestry.ts';
import { growableBuffer, growBuffer, Mutex, sharedFloats, sharedInts } from './memory.ts';

/** States of one level with consecutive numbers. */
export interface StateRange {
  readonly first: number;
  readonly count: number;
}

/** The state that violates or witnesses a property, or from which a step does. */
export interface SharedDiscovery {
  readonly property: number;
  readonly state: number;
  readonly isStep: boolean;
}

/** The counts and discoveries of one thread, or of all. */
interface Achievements {
  readonly states: number;
  readonly transitions: number;
  readonly unreduced: number;
  readonly expanded: number;
  readonly discoveries: readonly SharedDiscovery[];
}

/** `enough` stands for a violation or an exception. */
type Ending = 'complete' | 'enough' | Stop;

export interface SharedProgress extends Achievements {
  readonly depth: number;
  /** A state of the latest level that has been opened. */
  readonly deepState: number;
  readonly ending: Ending | undefined;
}

const ENDINGS: readonly (Ending | undefined)[] = [
  undefined,
  ...(['complete', 'enough', 'states', 'depth', 'time', 'memory', 'interrupted'] as const),
];

/** The elements of `status`. A thread is busy from taking a block, or from its start, until it has finished. */
const BUSY_THREADS = 0;
const OPENED_LEVELS = 1;
const DEEP_STATE = 2;
const ENDING = 3;

export const schedulerMemory = (threads: number, properties: number, maxBytes: number) => ({
  lock: sharedInts(1),
  /** Counts the events for which an idle thread wakes up. */
  events: sharedInts(1),
  status: sharedFloats(4).fill(threads, BUSY_THREADS, BUSY_THREADS + 1),
  /** For each thread, the range of states that it has yet to take, and its number of states when the level was opened. */
  from: sharedFloats(threads),
  to: sharedFloats(threads),
  scheduled: sharedFloats(threads),
  states: sharedFloats(threads),
  transitions: sharedFloats(threads),
  unreduced: sharedFloats(threads),
  expanded: sharedFloats(threads),
  /** For each property, twice the state of its discovery, plus 1 for a step; or -1. */
  discoveries: sharedFloats(properties).fill(-1),
  /** The ranges with first sightings, as pairs of numbers. */
  sightings: growableBuffer(maxBytes),
});

const sum = (counts: Float64Array): number => counts.reduce((a, b) => a + b);

/** One thread's access to the scheduler. */
export class LevelScheduler {
  /** The depth and the size of each level that this thread has opened. */
  readonly levels: (readonly [depth: number, size: number])[] = [];
  readonly #memory: ReturnType<typeof schedulerMemory>;
  readonly #mutex: Mutex;
  readonly #thread: number;
  readonly #limits: SearchLimits;

  constructor(memory: ReturnType<typeof schedulerMemory>, thread: number, limits: SearchLimits) {
    this.#memory = memory;
    this.#mutex = new Mutex(memory.lock);
    this.#thread = thread;
    this.#limits = limits;
  }

  /** Returns a block of the current level, which stays open until the caller has called `finish`. If there is none, it waits briefly. */
  take(stealCost: number): StateRange | undefined {
    const { events, status, from, to, states } = this.#memory;
    const { block: maxBlock, minShare, idleMilliseconds } = sizeLimits;
    const thread = this.#thread;
    const seen = Atomics.load(events, 0);
    const block = this.#mutex.withLock(() => {
      if (from[thread] === to[thread]) this.#steal(stealCost);
      const first = from[thread]!;
      const rest = to[thread]! - first;
      if (rest === 0) return undefined;
      // Blocks are small at the end of a level, where others wait for them, and at the start of a search, in case the model is slow.
      const size = Math.max(minShare, Math.min(rest >>> 2, states[thread]! >>> 6));
      const count = Math.min(rest, maxBlock, size);
      from[thread] = first + count;
      status[BUSY_THREADS]!++;
      return { first, count };
    });
    if (block === undefined) Atomics.wait(events, 0, seen, idleMilliseconds);
    return block;
  }

  /**
   * Takes over the end of the longest range: a third at the least `StealCost`, so that both threads finish together. At a high cost it takes
   * much less than would fit, because there is little to gain, and an estimate that is too low keeps all threads waiting.
   */
  #steal(cost: number): void {
    const { from, to } = this.#memory;
    const rests = to.map((end, thread) => end - from[thread]!);
    const victim = rests.indexOf(Math.max(...rests));
    const count = Math.floor(rests[victim]! / (1 + cost ** 2 / 2));
    if (count < sizeLimits.minShare) return;
    to[this.#thread] = to[victim]!;
    to[victim]! -= count;
    from[this.#thread] = to[victim]!;
  }

  /** Publishes this thread's achievements once it has started, and after it has expanded a block and checked all new states. */
  finish(own: Achievements): void {
    const memory = this.#memory;
    const { status, from, to, states, discoveries } = memory;
    this.#mutex.withLock(() => {
      for (const count of ['states', 'transitions', 'unreduced', 'expanded'] as const)
        memory[count][this.#thread] = own[count];
      for (const { property, state, isStep } of own.discoveries)
        if (discoveries[property]! < 0) discoveries[property] = 2 * state + Number(isStep);
      if (sum(states) > (this.#limits.states ?? Infinity)) this.#end('states');
      const isLast = --status[BUSY_THREADS]! === 0 && to.every((end, other) => end === from[other]);
      if (isLast && status[ENDING] === 0) this.#openLevel();
    });
  }

  /** Gives each thread the states that it has found in the previous level. */
  #openLevel(): void {
    const { status, from, to, scheduled, states } = this.#memory;
    const size = sum(states) - sum(scheduled);
    if (size === 0) {
      this.#end('complete');
      return;
    }
    from.set(scheduled.map((count, thread) => thread * SPAN + count));
    to.set(states.map((count, thread) => thread * SPAN + count));
    scheduled.set(states);
    status[DEEP_STATE] = to.find((end, thread) => end > from[thread]!)! - 1;
    const depth = status[OPENED_LEVELS]!++;
    if (depth > 0) this.levels.push([depth, size]);
    if (depth === this.#limits.depth) this.#end('depth');
    this.#wakeAll();
  }

  /** Ends the search in all threads. Only the first reason counts. */
  end(reason: Ending): void {
    this.#mutex.withLock(() => this.#end(reason));
  }

  #end(reason: Ending): void {
    this.#memory.status[ENDING] ||= ENDINGS.indexOf(reason);
    this.#wakeAll();
  }

  #wakeAll(): void {
    Atomics.add(this.#memory.events, 0, 1);
    Atomics.notify(this.#memory.events, 0);
  }

  readProgress(): SharedProgress {
    const { status, scheduled, states, transitions, unreduced, expanded, discoveries } =
      this.#memory;
    return this.#mutex.withLock(() => ({
      states: sum(states),
      transitions: sum(transitions),
      unreduced: sum(unreduced),
      expanded: sum(expanded),
      discoveries: [...discoveries].flatMap((entry, property) =>
        entry < 0 ? [] : { property, state: Math.floor(entry / 2), isStep: entry % 2 === 1 },
      ),
      depth: Math.max(0, status[OPENED_LEVELS]! - (sum(states) > sum(scheduled) ? 0 : 1)),
      deepState: status[DEEP_STATE]!,
      ending: ENDINGS[status[ENDING]!],
    }));
  }

  addSighting({ first, count }: StateRange): void {
    const { sightings } = this.#memory;
    this.#mutex.withLock(() => {
      const end = sightings.byteLength;
      growBuffer(sightings, end + 2 * Float64Array.BYTES_PER_ELEMENT);
      new Float64Array(sightings, end, 2).set([first, count]);
    });
  }

  readSightings(): readonly StateRange[] {
    const all = this.#mutex.withLock(() => new Float64Array(this.#memory.sightings).slice());
    return range(0, all.length / 2).map((pair) => ({
      first: all[2 * pair]!,
      count: all[2 * pair + 1]!,
    }));
  }
}
