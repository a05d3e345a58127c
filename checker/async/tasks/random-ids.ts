/**
 * The rule for random ids that both executors share. Code that draws two ids is also searched with all random bytes complemented, for one
 * preemption. That reverses the order of any two ids that sort as their bytes do.
 */

/** More random bytes than this are a pool, from which a package makes several ids. */
const MAX_ID_LENGTH = 64;

/** Describes the step that selects the complemented bytes. */
export const REVERSAL_TEXT = 'random ids sort in the opposite order';

/** Notes whether code has drawn two different ids. */
export class DrawnIds {
  #first: string | undefined;
  #hasTwo = false;

  get hasTwo(): boolean {
    return this.#hasTwo;
  }

  readonly note = (digits: readonly number[]): void => {
    this.#hasTwo ||= digits.length > MAX_ID_LENGTH;
    if (this.#hasTwo) return;
    this.#first ??= String(digits);
    this.#hasTwo = this.#first !== String(digits);
  };
}

/** The sentence for the pass of code that has drawn two ids. */
export const idCaveat = (hasBothOrders: boolean): string =>
  hasBothOrders
    ? 'Two orders of random ids were tried: that of fixed random bytes, and that of their complements.'
    : 'Only one order of random ids was tried.';
