/** Values cannot be sent between threads, so a thread obtains another's state by taking the steps to it again. */

import { IMPURE_OR_BUG, ModelError } from '../../language/errors.ts';
import { INFO, PARENT, STEP_INDEX } from '../fast-engine/core/expander.ts';
import type { IndexPath } from '../fast-engine/core/parent-pointers.ts';
import { areEqual } from '../fast-engine/core/path.ts';
import type { Search } from '../fast-engine/core/search.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { type Ancestry, ROOT } from './shared/ancestry.ts';

const MAX_CACHED = 2 ** 14;

interface RebuiltState {
  readonly state: Int32Array;
  /** The index of the step from its parent in this thread, or its index among the initial states. */
  readonly step: number;
}

/** It uses the search's expander, so it must not run while a block is being expanded. */
export class Rebuilder {
  readonly #search: Search;
  readonly #ancestry: Ancestry;
  readonly #cache = new Map<number, RebuiltState>();

  constructor(search: Search, ancestry: Ancestry) {
    this.#search = search;
    this.#ancestry = ancestry;
  }

  /** Rebuilds at most a block of states of one level. Neighbours have most of their ancestors in common. */
  statesOf(numbers: readonly number[]): readonly Int32Array[] {
    if (this.#cache.size > MAX_CACHED) this.#cache.clear();
    const generations: (readonly number[])[] = [];
    const isMissing = (number: number) => number < ROOT && !this.#cache.has(number);
    let missing = numbers.filter(isMissing);
    for (; missing.length > 0; missing = this.#parentsOf(missing).filter(isMissing))
      generations.push(missing);
    for (const generation of generations.reverse()) this.#rebuild(generation);
    return numbers.map((number) => this.#cache.get(number)!.state);
  }

  indexPathTo(state: number): IndexPath {
    this.statesOf([state]);
    const steps: number[] = [];
    for (let number = state; number < ROOT; number = this.#ancestry.parentOf(number))
      steps.push(this.#cache.get(number)!.step);
    return steps.reverse();
  }

  #parentsOf(numbers: readonly number[]): readonly number[] {
    return [...new Set(numbers.map((number) => this.#ancestry.parentOf(number)))];
  }

  #rebuild(numbers: readonly number[]): void {
    checkDeadline();
    const parents = this.#parentsOf(numbers);
    if (parents[0]! >= ROOT) {
      for (const number of numbers) this.#cache.set(number, this.#initialState(number));
      return;
    }
    const { expander } = this.#search;
    expander.findRowsFrom(parents.map((parent) => this.#cache.get(parent)!.state));
    const { fingerprints, infos } = expander;
    const successors = new Map(parents.map((parent): [number, number[]] => [parent, []]));
    const lists = [...successors.values()];
    for (let successor = 0; INFO * successor < infos.length; successor++)
      lists[infos[INFO * successor + PARENT]!]!.push(successor);
    for (const number of numbers) {
      const [match, ...others] = successors
        .get(this.#ancestry.parentOf(number))!
        .filter((successor) => this.#ancestry.hasFingerprint(number, fingerprints, 4 * successor));
      if (match === undefined) throw disagreement();
      const state = expander.stateOf(match);
      if (!others.every((other) => areEqual(expander.stateOf(other), state))) throw disagreement();
      this.#cache.set(number, { state, step: infos[INFO * match + STEP_INDEX]! });
    }
  }

  #initialState(number: number): RebuiltState {
    const { initial, orbits } = this.#search.compiled;
    const step = this.#ancestry.parentOf(number) - ROOT;
    const state = initial[step] && (orbits?.representativeOf(initial[step]) ?? initial[step]);
    if (state && this.#ancestry.hasFingerprint(number, this.#search.fingerprintOf(state), 0))
      return { state, step };
    throw disagreement();
  }
}

export class ThreadsDisagree extends ModelError {}

const disagreement = (): ModelError =>
  new ThreadsDisagree(
    `two threads computed different states from the same steps. Each thread loads the model itself, so no constant may come from the clock or from random numbers.\n${IMPURE_OR_BUG}`,
  );
