/** Limits the pair proof by counted work, so that it gives up at the same point in every run, and before it has wasted much. */

import { tuning } from '../tuning.ts';

/**
 * Ends a proof that cannot succeed: the measure is no `order` of the steps, the proof needs too much `work`, or it can neither confirm nor
 * refute a `match`.
 */
export class GaveUp extends Error {
  readonly reason: 'order' | 'work' | 'match';

  constructor(reason: GaveUp['reason']) {
    super(`the pair proof gave up: ${reason}`);
    this.reason = reason;
  }
}

/** A unit of work is about one look-up of a step or a property. A call of the model costs this many. */
const CALL_COST = 100;

/** Backward searches may add this share to the other work, not counting those that find an execution. */
const BACKWARD_SHARE = 0.1;

/** The work of all attempts of one search. */
export class Work {
  readonly #calls: { readonly runs: number };
  readonly #earlierCalls: number;
  readonly #limit: number;
  #lookUps = 0;
  #refuting = 0;
  #cellLimit = Infinity;

  /** @param calls counts the calls of the model */
  constructor(calls: { readonly runs: number }, limit: number) {
    this.#calls = calls;
    this.#earlierCalls = calls.runs;
    this.#limit = limit;
  }

  get done(): number {
    return this.#lookUps + CALL_COST * (this.#calls.runs - this.#earlierCalls);
  }

  /** The work that the next backward search may take. */
  get backwardAllowance(): number {
    return tuning.backwardWork + BACKWARD_SHARE * this.done - this.#refuting;
  }

  /** Starts the allowance of a cell. One that takes more than all earlier ones together admits too much, or has no end. */
  enterCell(): void {
    this.#cellLimit = Math.min(this.#limit, 2 * this.done + tuning.cellWork);
  }

  /** @throws GaveUp if the current cell or the whole proof has used its allowance */
  spend(lookUps: number): void {
    this.#lookUps += lookUps;
    if (this.done > this.#cellLimit) throw new GaveUp('work');
  }

  /** Records a backward search that has refuted a match. */
  spendOnRefuting(lookUps: number): void {
    this.#refuting += lookUps;
  }
}
