import { LinearizationSearch } from '../../search/linearizability/linearization-search.ts';
import type { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';
import { endOf, linesOf, threadsOf } from './timeline.ts';

/** The most configurations of one search. Sets of calls for which it is not enough are taken to have an order. */
const MOST = 10_000;

/** The number of successive answers that `local` looks at together. */
const WINDOW = 8;

/** The number of windows for which the calls at the same time are looked up together. */
const BLOCK = 100;

/** The most states of an object, and of states times operations, for which `local` computes all of them. */
const MOST_STATES = 1000;
const MOST_EFFECTS = 100_000;

/** The most states times calls that `endingWith` compares. */
const MOST_COMPARED = 2_000_000;

/**
 * Finds a few calls whose answers contradict one another. All other calls may have taken effect while they ran or not, with any answer, and
 * before the first of the few the object may have been in any of its known states.
 */
export class Contradictions {
  readonly #calls: readonly TimedCall[];
  /** The answered calls by their ends. */
  readonly #ended: readonly TimedCall[];
  readonly #object: MemoisedObject;
  #states: readonly number[];

  /** @param object knows all states that an order of the calls can lead to, unless `local` is called first */
  constructor(calls: readonly TimedCall[], object: MemoisedObject) {
    this.#calls = calls;
    this.#ended = calls.filter(({ to }) => to !== undefined).sort((a, b) => endOf(a) - endOf(b));
    this.#object = object;
    this.#states = statesOf(object);
  }

  /** Calls whose answers follow one another closely. Undefined if there are none, or if the object has too many states. */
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

  /** @param last the first call, by its end, that no order explains */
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

  /** One of all states in which some calls have the same effects. A register may have had thousands of values, of which few are read there. */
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

  /** Leaves out calls as long as the others contradict one another: at first half of them at a time, at last one. */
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

  /** @param near all calls that ran at the same time, or more */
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

  /** Computes all states to which any calls lead. Returns false if there are too many. */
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

/** The calls that ran at the same time as some others, and these. */
export function during<One extends Times>(
  few: readonly One[],
  calls: readonly One[],
): readonly One[] {
  const start = startOf(few);
  const end = Math.max(...few.map(endOf));
  return calls.filter((one) => one.from <= end && endOf(one) >= start);
}
