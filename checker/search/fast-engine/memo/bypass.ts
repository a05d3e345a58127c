import { sizeLimits } from '../size-limits.ts';

/** The longest run of direct calls, as a multiple of the misses in a trial. */
const MAX_BACKOFF = 32;

/**
 * Decides when a function is called directly, without its memo table. A trial of the table lasts for a fixed number of misses. If these
 * took few states, a run of direct calls follows, which doubles with each further failed trial. Only counts decide, so that searches are
 * reproducible.
 */
export class Bypass {
  readonly #maxMissRate: number;
  #directCallsLeft = 0;
  #backoff = 0;
  #misses = 0;
  #startOfTrial = 0;

  /** @param maxMissRate the misses per state from which the table costs more than it saves */
  constructor(maxMissRate: number) {
    this.#maxMissRate = maxMissRate;
  }

  /** Whether the next call should be direct. */
  get isActive(): boolean {
    return this.#directCallsLeft > 0;
  }

  get hasFailedTrial(): boolean {
    return this.#backoff > 0;
  }

  /** Records a direct call or a miss. @param states the number of states so far, including those in which the function was not called */
  recordCall(states: number): void {
    if (this.isActive) {
      this.#directCallsLeft--;
      return;
    }
    // The count of states begins again when a search restarts.
    if (states < this.#startOfTrial) this.#misses = 0;
    if (this.#misses++ === 0) this.#startOfTrial = states;
    if (this.#misses < sizeLimits.minMisses) return;
    const hasFailed = this.#misses >= this.#maxMissRate * (states - this.#startOfTrial);
    this.#backoff = hasFailed ? Math.min(MAX_BACKOFF, Math.max(1, 2 * this.#backoff)) : 0;
    this.#directCallsLeft = this.#backoff * this.#misses;
    this.#misses = 0;
  }
}
