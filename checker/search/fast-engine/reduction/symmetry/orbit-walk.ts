/**
 * Proves that a function is symmetric on the orbit of an input, in a group that is too large to try every permutation. It suffices to apply
 * the generators of the group to each distinct image of the input, and an input with few ids has few images.
 */

import { getOrCreate } from '../../../../language/collections.ts';
import { checkDeadline } from '../../../limits/deadline.ts';
import { internCounter, recordInterned } from '../../memo/intern-counter.ts';
import type { ModelCalls } from '../../memo/model-calls.ts';
import type { Permutations } from './permutations.ts';

/** The work that the walks of any search may do, in the units of `effortOf`: about one call of a model function. */
export const INITIAL_WALK_BUDGET = 40_000;

/** The budget grows by this share of the search's own work. */
const SHARE_OF_SEARCH = 1 / 3;

/** The work of a step besides its calls: a constant, and an amount for each character of its key and each value or node that it stores. */
const WORK = { step: 1 / 4, character: 1 / 128, stored: 1 / 8 };

/** Limits the memory for keys. Earlier orbits are forgotten beyond it, and a larger orbit is not walked. */
const MAX_KEYS = 1 << 19;

/**
 * Identifies the image of an input under a permutation. Two images with equal keys must get equal results from the function, and must still
 * have equal keys after any further permutation. Keys may become finer during a walk, which then starts again.
 */
export type ImageKey = (permutation: number, inverse: number) => string;

/** The walks of one search. Their budget counts work and never time, so that a verdict is reproducible. */
export class OrbitWalk {
  /** Once the budget has run out, the search can no longer prove its symmetry. */
  hasGivenUp = false;
  readonly #permutations: Permutations;
  readonly #calls: Pick<ModelCalls, 'runs'>;
  readonly #initialBudget: number;
  /** For each function, the keys of all images in the orbits that have passed. */
  readonly #proven = new Map<object, Set<string>>();
  #provenCount = 0;
  /** The search's own work has two parts, because its effort does not count the look-ups with which the samples are tested. */
  #effort = 0;
  #sampleWork = 0;
  #spent = 0;
  #ownCalls = 0;

  constructor(permutations: Permutations, calls: Pick<ModelCalls, 'runs'>, initialBudget: number) {
    this.#permutations = permutations;
    this.#calls = calls;
    this.#initialBudget = initialBudget;
  }

  get budgetLeft(): number {
    return this.#initialBudget + SHARE_OF_SEARCH * (this.#effort + this.#sampleWork) - this.#spent;
  }

  /** Raises the budget. @param effort that of the whole search so far, which includes the calls of the walks */
  keepUpWith(effort: number): void {
    if (this.hasGivenUp || effort - this.#ownCalls <= this.#effort) return;
    this.#effort = effort - this.#ownCalls;
    // A disk search logs the calls that raise this count. After a resume, it therefore gives up at the same step.
    internCounter.count++;
  }

  /**
   * The permutations with which to test an input: the samples, and then the walk. Each must have passed before the next is drawn.
   * @param owner stands for the function to which the keys belong
   */
  *permutationsAfter(samples: readonly number[], owner: object, keyOf: ImageKey): Iterable<number> {
    // This makes a disk search log the call, so that a resumed one has the same budget.
    internCounter.count++;
    this.#sampleWork += WORK.step * samples.length;
    yield* samples;
    for (let key = keyOf(0, 0); !this.hasGivenUp && !this.#proven.get(owner)?.has(key); ) {
      const orbit = new Set([key]);
      yield* this.#walk(orbit, keyOf);
      const latest = keyOf(0, 0);
      if (latest === key && !this.hasGivenUp) this.#remember(owner, orbit);
      key = latest;
    }
  }

  /** A step to a known image is tested too, because the result may contain an id that the input lacks. */
  *#walk(orbit: Set<string>, keyOf: ImageKey): Iterable<number> {
    const permutations = this.#permutations;
    const queue = [0];
    // Each generator leads to most permutations once, and the same permutation would repeat the same test.
    const tested = new Set(queue);
    for (const reached of queue)
      for (const generator of permutations.fewestGenerators) {
        checkDeadline();
        if (this.budgetLeft <= 0 || orbit.size > MAX_KEYS) return this.#giveUp();
        const next = permutations.compose(generator, reached);
        if (tested.has(next)) continue;
        tested.add(next);
        const { runs } = this.#calls;
        const { count } = internCounter;
        yield next;
        const key = keyOf(next, permutations.inverseOf(next));
        if (!orbit.has(key)) queue.push(next);
        orbit.add(key);
        const calls = this.#calls.runs - runs;
        const stored = internCounter.count - count;
        this.#ownCalls += calls;
        this.#spent += calls + WORK.step + WORK.character * key.length + WORK.stored * stored;
      }
  }

  #giveUp(): void {
    this.hasGivenUp = true;
    this.#proven.clear();
    // This enters the checksum of the logged call, so a disk search cannot resume without giving up here too.
    recordInterned('the walk has given up');
  }

  #remember(owner: object, orbit: ReadonlySet<string>): void {
    this.#provenCount += orbit.size;
    if (this.#provenCount > MAX_KEYS) {
      this.#proven.clear();
      this.#provenCount = orbit.size;
    }
    const proven = getOrCreate(this.#proven, owner, () => new Set<string>());
    for (const key of orbit) proven.add(key);
  }
}
