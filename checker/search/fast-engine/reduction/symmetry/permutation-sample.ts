import { type CheckBudget, QuotaUsage } from '../../memo/check-budget.ts';
import { internCounter } from '../../memo/intern-counter.ts';
import type { CallCounts, ModelCalls } from '../../memo/model-calls.ts';
import type { Symmetry } from './symmetry.ts';

/**
 * Chooses the states in which the engine tests that a function respects the declared symmetry, since testing costs one call per
 * permutation. While the budget for such tests lasts, every state is tested with every permutation. After that, a sample of the states is
 * tested with one permutation each, in rotation.
 */
export class PermutationSample {
  /** Whether any state or permutation was skipped. */
  hasSkipped = false;
  readonly #location: string;
  readonly #symmetry: Symmetry;
  readonly #budget: CheckBudget;
  readonly #counts: CallCounts;
  /** States in which an action is enabled have a separate share of the budget, so that a rare action is still tested. */
  readonly #steps = new QuotaUsage();
  readonly #others = new QuotaUsage();
  /** The account of the state last passed to `shouldTest`. */
  #account = this.#others;

  constructor(location: string, symmetry: Symmetry, calls: ModelCalls) {
    this.#location = location;
    this.#symmetry = symmetry;
    this.#budget = calls.budget;
    this.#counts = calls.countsOf(location);
  }

  /** Whether to test a state, given whether the action is enabled in it. */
  shouldTest(isEnabled: boolean): boolean {
    const budget = this.#budget;
    const { results, calls } = this.#counts;
    const isRare = isEnabled && results[0] > 0 && budget.isFull(this.#steps);
    this.#account = isRare ? this.#steps : this.#others;
    return budget.isDue(this.#account, calls);
  }

  /** The permutations with which to test the state that `shouldTest` last accepted. */
  nextPermutations(): readonly number[] {
    const { samples } = this.#symmetry;
    const account = this.#account;
    const isFull = this.#budget.isFull(account);
    const permutations = isFull ? samples : [samples[account.tests % samples.length]!];
    if (permutations.length < samples.length) this.recordSkip();
    this.#budget.charge(account, this.#counts.calls, permutations.length);
    return permutations;
  }

  recordSkip(): void {
    if (this.hasSkipped) return;
    this.hasSkipped = true;
    this.#symmetry.sampled.add(this.#location);
    // This makes a disk search log the call, so that the skip is still known after a resume.
    internCounter.count++;
  }
}
