import type { MemoisedObject } from './memoised-object.ts';

/** A call in a thread, by the ids of the memoised object. */
export interface Step {
  readonly operation: number;
  /** Undefined if the call was not answered: it may take effect or not, with any answer. */
  readonly answer: number | undefined;
  /** For each of the first threads the number of its steps that must come before. */
  readonly after: readonly number[];
  /** For each of the first threads the most steps that may come before; only of calls that were not answered. */
  readonly until?: readonly number[];
  /** Whether the call, which was not answered, may take effect any number of times. This makes a search shorter. */
  readonly repeats?: boolean;
}

/**
 * Searches for an order of concurrent calls in which an object, called sequentially, gives the same answers. Calls of a thread keep their
 * order. This is the search of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) with the memory of Lowe ("Testing for
 * Linearizability", 2017): no configuration, which is the number of placed steps of each thread and the state of the object, is searched
 * twice.
 */
export class OrderSearch {
  /** The number of answered steps that are not placed; with 0 the calls have an order. */
  missing = 0;
  /** The threads whose steps are placed, in this order. */
  readonly order: number[] = [];
  /** The number of placed steps of each thread. */
  readonly counts: number[] = [];
  readonly #threads: readonly (readonly Step[])[];
  readonly #object: MemoisedObject;
  /** The states in which the object may be at first, without those that were tried. */
  readonly #initials: number[];
  /** The state of the object before each placed step, and now. */
  readonly #states: number[];
  readonly #known = new Set<string>();
  /** The threads to begin with, step by step. */
  readonly #guide: readonly number[];
  /** The number of candidates for the next step that were tried. Each thread is one twice. */
  #tried = 0;
  /** The number of steps taken back. */
  #retracted = 0;

  constructor(
    threads: readonly (readonly Step[])[],
    object: MemoisedObject,
    [initial = object.initial, ...others]: readonly number[] = [],
    guide: readonly number[] = [],
  ) {
    this.#guide = guide;
    this.#threads = threads;
    this.#object = object;
    this.#initials = others;
    this.#states = [initial];
    for (const steps of threads) {
      this.counts.push(0);
      for (const { answer } of steps) if (answer !== undefined) this.missing++;
    }
  }

  /** The number of configurations so far. */
  get configurations(): number {
    return this.#known.size;
  }

  /**
   * Whether the calls have an order; undefined if that is not known after so many configurations in all. Another call goes on there.
   * @param atDeadEnd called where no next step is possible
   */
  succeeds(most: number = Number.POSITIVE_INFINITY, atDeadEnd?: () => void): boolean | undefined {
    while (this.missing > 0) {
      if (this.#tried === 0 && this.#known.size >= most) return undefined;
      if ((this.#tried > 0 || !this.#isKnown()) && this.#extends()) continue;
      atDeadEnd?.();
      if (!this.#retracts()) return false;
    }
    return true;
  }

  /** Places the next step that is possible. Steps that leave the object unchanged, such as reads, come first: they seldom have to be retracted. */
  #extends(): boolean {
    const { length } = this.#threads;
    const state = this.#states[this.order.length]!;
    const first = this.#first;
    for (; this.#tried < 2 * length; this.#tried++) {
      const thread = (first + this.#tried) % length;
      const step = this.#threads[thread]![this.counts[thread]!];
      if (step === undefined || !this.#mayComeNext(step)) continue;
      const next = this.#stateAfter(step, state);
      if (next < 0 || (next !== state) !== this.#tried >= length) continue;
      if (step.answer !== undefined) this.missing--;
      if (!step.repeats) this.counts[thread]!++;
      this.order.push(thread);
      this.#states.push(next);
      this.#tried = 0;
      return true;
    }
    return false;
  }

  /** The state after a step; -1 if it cannot come there, or need not: a call without an answer that changes nothing. */
  #stateAfter({ operation, answer }: Step, state: number): number {
    const effect = this.#object.effectOf(state, operation);
    const fits = answer === undefined ? effect?.state !== state : effect?.answer === answer;
    return effect !== null && fits ? effect.state : -1;
  }

  /** Takes the last step back, and goes on with the candidates after it. */
  #retracts(): boolean {
    const thread = this.order.pop();
    if (thread === undefined) {
      const next = this.#initials.pop();
      if (next === undefined) return false;
      this.#states[0] = next;
      this.#tried = 0;
      return true;
    }
    // Each configuration is left once for each candidate. Without this test a mistake here would let the search run for ever.
    if (this.#retracted++ > 2 * this.#threads.length * this.#known.size)
      throw new Error('the linearization search backtracked over the same step twice');
    const changed = this.#states.pop() !== this.#states.at(-1);
    const { length } = this.#threads;
    this.#tried = ((thread - this.#first + length) % length) + 1 + (changed ? length : 0);
    const steps = this.#threads[thread]!;
    if (steps[this.counts[thread]!]?.repeats) return true;
    if (steps[--this.counts[thread]!]!.answer !== undefined) this.missing++;
    return true;
  }

  /** The thread that is tried first for the next step. */
  get #first(): number {
    const thread = this.#guide[this.order.length] ?? 0;
    return thread < this.#threads.length ? thread : 0;
  }

  #mayComeNext({ after, until }: Step): boolean {
    for (let thread = 0; thread < after.length; thread++)
      if (this.counts[thread]! < after[thread]!) return false;
    return until === undefined || until.every((most, thread) => this.counts[thread]! <= most);
  }

  /** Whether the configuration, which is the placed steps and the state, was searched before, or is being searched. */
  #isKnown(): boolean {
    const { size } = this.#known;
    return this.#known.add(`${this.#states[this.order.length]} ${this.counts}`).size === size;
  }
}
