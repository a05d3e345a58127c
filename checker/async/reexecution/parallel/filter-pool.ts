/** Hands the next schedules of a search to its child processes, in order, and keeps their results until the search takes them. */

import type { FilterProcess, SearchOptions } from '../../../search/engine/result.ts';
import type { Choice, Prefix } from '../search/schedules.ts';
import { decodeMessage, encodeMessage, type FilterResult, type Lessons, pack } from './batches.ts';

/** In milliseconds. Longer batches need fewer messages, but the search waits for their end before it executes anything itself. */
const BATCH_TIME = 100;
const MAX_BATCH = 500;

/** How many batches each child may be ahead of the search. */
const BATCHES_AHEAD = 4;

/** The milliseconds after which a waiting search looks at its limits again. */
const MAX_WAIT = 200;

export interface FilterChild {
  readonly process: FilterProcess;
  /** Set while it waits for a batch. At other times it may be running the user's code, if only to load it. */
  send?: ((batch: string) => void) | undefined;
  batch: readonly Assignment[];
  sentAt: number;
  /** How many of its executions have counted. */
  executions: number;
}

interface Assignment {
  readonly child: FilterChild;
  /** The lessons that it was sent with, as JSON. */
  readonly lessons: string;
  result?: FilterResult | undefined;
}

export class FilterPool {
  /** All that have been started. */
  readonly children: FilterChild[] = [];
  readonly #running = new Set<FilterChild>();
  readonly #assignments = new Map<Prefix, Assignment>();
  /** The schedules that must run in a certain process: see `pin`. */
  readonly #owners = new WeakMap<Choice, FilterChild | 'search'>();
  #upcoming: ReadonlySet<Prefix> = new Set();
  #lessons = '';
  #round = 0;
  #batchSize = 1;
  #hasReplies = false;
  #wake = () => {};

  get isEmpty(): boolean {
    return this.#running.size === 0;
  }

  /** Starts as many children as there is room for. */
  start(filters: NonNullable<SearchOptions['filters']>): void {
    for (;;) {
      const process = filters.start((results) => this.#receive(child, results));
      if (process === undefined) return;
      const child: FilterChild = { process, batch: [], sentAt: 0, executions: 0 };
      this.children.push(child);
      this.#running.add(child);
      void process.ended.then(() => this.#remove(child));
    }
  }

  async end(): Promise<void> {
    for (const { process } of this.#running) process.end();
    await Promise.all(this.children.map(({ process }) => process.ended));
    this.#assignments.clear();
  }

  /** Lets a schedule run only in one child, or without one in the search's own process. */
  pin(choice: Choice, child?: FilterChild): void {
    this.#owners.set(choice, child ?? 'search');
  }

  /**
   * Hands out batches, and returns whether the search can take the first upcoming schedule. It can if that schedule has a plain
   * result, or if the search must run it and all children are idle, because they may share a file or a server with it.
   */
  prepare(upcoming: ReadonlySet<Prefix>, lessons: Lessons): boolean {
    this.#update(upcoming, JSON.stringify(lessons));
    const [next] = upcoming;
    const assignment = this.#assignments.get(next);
    const kind = assignment?.lessons === this.#lessons ? assignment.result?.kind : 'outdated';
    const isForChild = assignment
      ? kind === 'plain' || (kind === undefined && this.#running.has(assignment.child))
      : !this.isEmpty && this.#ownerOf(next) !== 'search';
    if (isForChild && (this.#hasReplies || kind !== 'plain')) this.#handOut(lessons);
    const areIdle = [...this.#running].every(({ send }) => send);
    // After the last of these schedules, the search may run executions that prepare the next ones.
    return isForChild ? kind === 'plain' && (areIdle || upcoming.size > 1) : areIdle;
  }

  /** Resolves when a child replies or ends, if not sooner. */
  waitBriefly(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.#wake(), MAX_WAIT);
      this.#wake = () => resolve(clearTimeout(timer));
    });
  }

  /** Removes a schedule's assignment, and returns it unless its lessons are outdated. */
  take(prefix: Prefix): Pick<Assignment, 'child' | 'result'> | undefined {
    const assignment = this.#assignments.get(prefix);
    this.#assignments.delete(prefix);
    return assignment?.lessons === this.#lessons ? assignment : undefined;
  }

  /** A child does not flag what it has seen before, so it must forget that if the search will see it later, or in another form. */
  #update(upcoming: ReadonlySet<Prefix>, lessons: string): void {
    const isOutOfOrder = upcoming !== this.#upcoming && this.#assignments.size > 0;
    if (isOutOfOrder || lessons !== this.#lessons) this.#round++;
    this.#upcoming = upcoming;
    this.#lessons = lessons;
  }

  #ownerOf(prefix: Prefix): FilterChild | 'search' | undefined {
    const owner = prefix && this.#owners.get(prefix);
    return owner === 'search' || (owner && this.#running.has(owner)) ? owner : undefined;
  }

  #handOut(lessons: Lessons): void {
    this.#hasReplies = false;
    for (const child of this.#running) {
      const { send } = child;
      const prefixes = send ? this.#nextFor(child) : [];
      if (prefixes.length === 0) continue;
      child.batch = prefixes.map((prefix) => {
        const assignment = { child, lessons: this.#lessons };
        this.#assignments.set(prefix, assignment);
        return assignment;
      });
      child.send = undefined;
      child.sentAt = performance.now();
      send?.(encodeMessage({ round: this.#round, lessons, prefixes: pack(prefixes) }));
    }
  }

  /** The last schedules of a level are shared evenly. */
  #nextFor(child: FilterChild): readonly Prefix[] {
    const share = (this.#upcoming.size - this.#assignments.size) / this.#running.size;
    const size = Math.max(1, Math.min(this.#batchSize, share));
    const prefixes: Prefix[] = [];
    let reach = BATCHES_AHEAD * this.#batchSize * this.#running.size;
    for (const prefix of this.#upcoming) {
      if (reach-- <= 0 || prefixes.length >= size) break;
      if (!this.#assignments.has(prefix) && (this.#ownerOf(prefix) ?? child) === child)
        prefixes.push(prefix);
    }
    return prefixes;
  }

  #receive(child: FilterChild, text: string | undefined): Promise<string> {
    const results = text === undefined ? [] : decodeMessage<readonly FilterResult[]>(text);
    for (const [index, assignment] of child.batch.entries()) assignment.result = results[index];
    const fitting = (results.length * BATCH_TIME) / (performance.now() - child.sentAt);
    this.#batchSize = Math.max(1, Math.min(Math.round(fitting), MAX_BATCH));
    this.#hasReplies = true;
    this.#wake();
    return new Promise((resolve) => {
      child.send = resolve;
    });
  }

  /** The search runs the child's last batch itself. The other children get its pinned schedules, which they have already passed over. */
  #remove(child: FilterChild): void {
    this.#running.delete(child);
    this.#round++;
    this.#wake();
  }
}
