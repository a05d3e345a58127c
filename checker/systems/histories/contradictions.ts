/** Shrinks a non-linearizable history to a few calls whose responses contradict one another, so that the report is short. */

import { LinearizationSearch } from '../../search/linearizability/linearization-search.ts';
import type { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';
import { endOf, linesOf, threadsOf } from './timeline.ts';

/** The configuration limit of one search. Calls for which it is not enough are assumed to be linearizable. */
const MOST = 10_000;

/** The number of consecutive responses that `findInWindows` examines together. */
const WINDOW = 8;

/** The number of calls whose concurrent calls are looked up together. */
const BLOCK = 100;

/** The limits on states, and on states times operations, up to which `findInWindows` enumerates all states of the object. */
const MOST_STATES = 1000;
const MOST_EFFECTS = 100_000;

/** The limit on states times calls that `endingWith` compares. */
const MOST_COMPARED = 2_000_000;

/**
 * Finds small contradictions. To keep them sound, every other call may or may not have taken effect while it ran, with any response, and
 * the object may start in any of its known states.
 */
export class Contradictions {
  readonly #calls: readonly TimedCall[];
  /** The completed calls, by completion time. */
  readonly #ended: readonly TimedCall[];
  readonly #object: MemoisedObject;
  #states: readonly number[];

  /** @param object must know all states that a linearization can reach, unless `findInWindows` is called first */
  constructor(calls: readonly TimedCall[], object: MemoisedObject) {
    this.#calls = calls;
    this.#ended = calls.filter(({ to }) => to !== undefined).sort((a, b) => endOf(a) - endOf(b));
    this.#object = object;
    this.#states = statesOf(object);
  }

  /**
   * Looks for a contradiction in a sliding window of responses. Returns undefined if there is none, or if the object has too many states.
   */
  local(): readonly TimedCall[] | undefined {
    if (!this.#findsAllStates()) return undefined;
    for (let start = 0; start < this.#ended.length; start += BLOCK) {
      const block = this.#ended.slice(start, start + BLOCK + WINDOW);
      const near = during(block, this.#calls);
      for (let at = 0; at < BLOCK; at += WINDOW / 2) {
        const few = block.slice(at, at + WINDOW);
        if (few.length > 0 && this.#contradict(few, near, true)) return this.#fewest(few, true);
      }
    }
    return undefined;
  }

  /** @param last the earliest call, by completion time, that cannot be linearized */
  endingWith(last: TimedCall): readonly TimedCall[] {
    const before = this.#ended.slice(0, this.#ended.indexOf(last) + 1);
    const all = this.#states;
    for (let size = 1; size < 2 * before.length; size *= 2) {
      const few = before.slice(-size);
      const near = during(few, this.#calls);
      if (all.length * near.length > MOST_COMPARED) break;
      this.#states = this.#toldApart(all, near);
      if (this.#contradict(few, near, false)) return this.#fewest(few, false);
    }
    return before;
  }

  /**
   * One representative of each class of states in which the calls have the same effects. A register may have had thousands of values, of
   * which these calls read only a few.
   */
  #toldApart(states: readonly number[], calls: readonly TimedCall[]): readonly number[] {
    const steps = calls.map((one) => ({
      operation: this.#object.operationOf(one),
      answer: one.to === undefined ? undefined : this.#object.answers.idOf(one.answer),
    }));
    const known = new Map<string, number>();
    for (const state of states) {
      const effects = steps.map(({ operation, answer }) => {
        const effect = this.#object.effectOf(state, operation);
        const next = effect?.state === state ? 'same' : effect?.state;
        return `${next} ${effect?.answer === answer}`;
      });
      known.set(effects.join(), state);
    }
    return [...known.values()];
  }

  /** Delta debugging: removes calls as long as the rest still contradict one another, first half of them at a time and finally one. */
  #fewest(calls: readonly TimedCall[], repeats: boolean): readonly TimedCall[] {
    const near = during(calls, this.#calls);
    let few = calls;
    for (let size = calls.length; size > 1; ) {
      size = Math.ceil(size / 2);
      for (let at = 0; at < few.length; ) {
        const fewer = few.toSpliced(at, size);
        if (fewer.length > 0 && this.#contradict(fewer, near, repeats)) few = fewer;
        else at += size;
      }
    }
    return few;
  }

  /** @param concurrent at least all calls that overlap with `subset` */
  #contradict(few: readonly TimedCall[], near: readonly TimedCall[], repeats: boolean): boolean {
    const isFirst = endOf(this.#ended[0]) >= startOf(few);
    // The search would need a configuration for each state.
    if (!isFirst && this.#states.length > MOST) return false;
    const others = during(few, near).filter((one) => !few.includes(one));
    const lines = linesOf(few);
    const initials = isFirst ? [this.#object.initial] : this.#states;
    const hasOrder = (repeats: boolean) => {
      const threads = threadsOf(lines, others, this.#object, repeats);
      return new LinearizationSearch(threads, this.#object, initials).succeeds(MOST);
    };
    return (hasOrder(repeats) ?? hasOrder(true)) === false;
  }

  /** Enumerates all states that any sequence of the calls reaches. Returns false if there are too many. */
  #findsAllStates(): boolean {
    const operations = [...new Set(this.#calls.map((one) => this.#object.operationOf(one)))];
    for (let state = 0; state < this.#object.states.size; state++) {
      const { size } = this.#object.states;
      if (size > MOST_STATES || size * operations.length > MOST_EFFECTS) return false;
      for (const operation of operations) this.#object.effectOf(state, operation);
    }
    this.#states = statesOf(this.#object);
    return true;
  }
}

const statesOf = ({ states }: MemoisedObject): readonly number[] =>
  Array.from({ length: states.size }, (_, state) => state);

const startOf = (calls: readonly Times[]): number => Math.min(...calls.map(({ from }) => from));

type Times = Pick<TimedCall, 'from' | 'to'>;

/** The calls that overlap with the time span of `subset`, including its own. */
export function during<One extends Times>(
  few: readonly One[],
  calls: readonly One[],
): readonly One[] {
  const start = startOf(few);
  const end = Math.max(...few.map(endOf));
  return calls.filter((one) => one.from <= end && endOf(one) >= start);
}
