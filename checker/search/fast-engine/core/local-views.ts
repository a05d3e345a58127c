import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import { findPair, pairTable, setPair } from '../memo/pair-table.ts';
import { sizeLimits } from '../size-limits.ts';

export const NO_VIEW = -1;

/** These keep the tables small beside the visited set, even if views hardly ever repeat. */
const STATES_PER_VIEW = 64;
const STEPS_PER_VIEW = 4;

/**
 * Numbers the local views of a protocol, which are its states without their inboxes. Many states share a view, and a predicate that reads
 * no inbox in one of them has the same value in all.
 */
export class LocalViews {
  readonly #memory: KernelMemory;
  readonly #table: number | undefined;
  readonly #states: () => number;
  readonly #passedSteps = pairTable();
  #count = 0;

  /**
   * @param slots the slots of a view. Without them, no state has one
   * @param states returns the number of states found so far
   */
  constructor(memory: KernelMemory, slots: readonly number[] | undefined, states: () => number) {
    this.#memory = memory;
    this.#table = slots && memory.newMemoTable(slots);
    this.#states = states;
  }

  get #capacity(): number {
    return sizeLimits.localViews + Math.floor(this.#states() / STATES_PER_VIEW);
  }

  /** Returns NO_VIEW for a new view while the table is full. */
  idOf(row: number): number {
    if (this.#table === undefined) return NO_VIEW;
    const result = this.#memory.kernel.findResult(this.#table, row) >>> 0;
    if (result !== 0) return this.#memory.ints[result / WORD]!;
    if (this.#count >= this.#capacity) return NO_VIEW;
    this.#memory.addResult(this.#table, row, [this.#count]);
    return this.#count++;
  }

  /** Whether the steps from one view to another are known to violate nothing. */
  hasPassed(source: number, target: number): boolean {
    return findPair(this.#passedSteps, source, target) >= 0;
  }

  markPassed(source: number, target: number): void {
    if (this.#passedSteps.size < STEPS_PER_VIEW * this.#capacity)
      setPair(this.#passedSteps, source, target, 0);
  }
}
