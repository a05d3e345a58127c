/** Decides where each hunt runs, and which one wins. The winner does not depend on where they ran. */

/** A hunt that has come due. */
interface Hunt<Result> {
  /** Resolves to undefined if no core is idle. */
  runOnIdleCore(): Promise<Result | undefined>;
  runInThread(): Promise<Result>;
}

/**
 * A hunt runs on an idle core, or on the one that the earlier hunts of its search leave. Otherwise it runs in the thread of that search,
 * which pauses. So it never waits for any other search.
 */
export class DueHunts<Result> {
  /** Whether a hunt has found a bug or thrown an error, so that the search need not go on. */
  isDecided = false;
  /** Whether a hunt has failed on another core. It is repeated in the thread, where its error has a cause, and even a pass must wait for that. */
  hasFailed = false;
  readonly #isBug: (result: Result) => boolean;
  readonly #isStopped: () => boolean;
  /** The result of the earliest hunt so far that finds a bug. */
  #winner: Promise<Result | undefined> = Promise.resolve(undefined);
  /** Only the earliest unfinished hunt can be waiting for the thread. */
  #waiting: (() => Promise<unknown>) | undefined;
  #hasSearchEnded = false;

  /** @param isStopped whether no further hunt may begin */
  constructor(isBug: (result: Result) => boolean, isStopped: () => boolean) {
    this.#isBug = isBug;
    this.#isStopped = isStopped;
  }

  add(hunt: Hunt<Result>): void {
    const own = this.#run(hunt, this.#winner);
    this.#winner = this.#winner.then((earlier) => earlier ?? own);
    // An error surfaces in `finish`, unless an earlier hunt wins.
    for (const result of [own, this.#winner])
      result.catch(() => {
        this.isDecided = true;
      });
  }

  get needsThread(): boolean {
    return this.#waiting !== undefined;
  }

  /** Runs the hunt that has found no idle core, if there is one. */
  async lendThread(): Promise<void> {
    const run = this.#waiting;
    this.#waiting = undefined;
    await run?.();
  }

  /** After the search, waits for the earliest hunt that finds a bug. */
  async finish(): Promise<Result | undefined> {
    this.#hasSearchEnded = true;
    await this.lendThread();
    return this.#winner;
  }

  async #run(hunt: Hunt<Result>, earlier: Promise<Result | undefined>) {
    let result = await this.#onIdleCore(hunt);
    if (result === undefined && ((await earlier) || this.#isStopped())) return undefined;
    result ??= (await this.#onIdleCore(hunt)) ?? (await this.#inThread(hunt));
    if (!this.#isBug(result)) return undefined;
    this.isDecided = true;
    return result;
  }

  async #onIdleCore(hunt: Hunt<Result>): Promise<Result | undefined> {
    try {
      return this.hasFailed ? undefined : await hunt.runOnIdleCore();
    } catch {
      this.hasFailed = true;
      return undefined;
    }
  }

  #inThread(hunt: Hunt<Result>): Promise<Result> {
    if (this.#hasSearchEnded) return hunt.runInThread();
    return new Promise((resolve) => {
      this.#waiting = () => {
        const result = hunt.runInThread();
        resolve(result);
        return result;
      };
    });
  }
}
