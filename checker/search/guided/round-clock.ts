import { startStopwatch } from '../limits/stopwatch.ts';

/** A round that waited for a worker has an outdated time limit. It is aborted this many seconds after the real one. */
const GRACE_SECONDS = 4;

/** The longest delay that a timer accepts, in milliseconds. */
const MAX_DELAY = 2 ** 31 - 1;

/**
 * Measures the time of a guided search from the start of its first round. With `--all` or `--queue`, that round may wait for many other
 * searches, which must not use up the time limit.
 */
export class RoundClock {
  readonly #limit: number;
  readonly #overdue = new AbortController();
  #stopwatch: (() => number) | undefined;

  /** @param limit the time limit in seconds */
  constructor(limit = Infinity) {
    this.#limit = limit;
  }

  /** Records that a round has run for this many seconds. The first call starts the clock. */
  observe(roundSeconds: number): void {
    if (this.#stopwatch !== undefined) return;
    const sinceNow = startStopwatch();
    this.#stopwatch = () => roundSeconds + sinceNow();
    const delay = Math.max(0, Math.ceil(1000 * (this.secondsLeft + GRACE_SECONDS)));
    if (delay <= MAX_DELAY)
      AbortSignal.timeout(delay).addEventListener('abort', () => this.#overdue.abort());
  }

  get seconds(): number {
    return this.#stopwatch?.() ?? 0;
  }

  get secondsLeft(): number {
    return this.#limit - this.seconds;
  }

  /** Aborts once the time limit and the grace period have passed. */
  get signal(): AbortSignal {
    return this.#overdue.signal;
  }
}
