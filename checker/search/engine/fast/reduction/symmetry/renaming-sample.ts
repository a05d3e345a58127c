import { Account, type GuardBudget } from '../../memo/guard-budget.ts';
import { internCounter } from '../../memo/intern-counter.ts';
import type { Counts, ModelCalls } from '../../memo/model-calls.ts';
import type { Symmetry } from './symmetry.ts';

/**
 * Chooses the states in which a function is tested by renaming, within the budget of the guards. First these are all states, with all renamings;
 * then a sample, with one renaming after the other.
 */
export class RenamingSample {
  /** Whether a state or a renaming was left out. */
  hasGaps = false;
  readonly #place: string;
  readonly #symmetry: Symmetry;
  readonly #budget: GuardBudget;
  readonly #counts: Counts;
  /** For the first states in which an action has a step. */
  readonly #steps = new Account();
  readonly #others = new Account();
  /** That of the state that was accepted last. */
  #account = this.#others;

  constructor(place: string, symmetry: Symmetry, calls: ModelCalls) {
    this.#place = place;
    this.#symmetry = symmetry;
    this.#budget = calls.budget;
    this.#counts = calls.countsOf(place);
  }

  /** Whether a state is tested. @param isSomething whether an action has a step in a state */
  has(state: Int32Array, isSomething?: (state: Int32Array) => boolean): boolean {
    const budget = this.#budget;
    const { answers, calls } = this.#counts;
    const isRare = answers[0] > 0 && isSomething !== undefined && budget.isFull(this.#steps);
    this.#account = isRare && isSomething(state) ? this.#steps : this.#others;
    return budget.isDue(this.#account, calls);
  }

  /** The renamings for the test of the state that was accepted last. */
  take(): readonly number[] {
    const { samples } = this.#symmetry;
    const account = this.#account;
    const isFull = this.#budget.isFull(account);
    const taken = isFull ? samples : [samples[account.tests % samples.length]!];
    if (taken.length < samples.length) this.noteGap();
    this.#budget.charge(account, this.#counts.calls, taken.length);
    return taken;
  }

  noteGap(): void {
    if (this.hasGaps) return;
    this.hasGaps = true;
    this.#symmetry.sampled.add(this.#place);
    // A search on disk that goes on must know it, too.
    internCounter.count++;
  }
}
