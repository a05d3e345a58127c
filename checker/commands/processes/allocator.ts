/**
 * Shares the cores and the memory of a machine among searches, for the pool of a command and for the worker of a queue.
 *
 * Nobody knows the size of a search beforehand, so memory is not divided: each search may use all of it, and reports what it does use. If
 * they outgrow it together, the newest ones lose their cores. One core, the main one, is never revoked, so a search that is repeated there
 * is not repeated again.
 */

import { sumOf } from '../../language/collections.ts';
import { RESULT_NOT_NEEDED } from '../../search/engine/result.ts';

/** The memory of a process that has run only ordinary searches is below this, in megabytes. */
export const PROCESS_MEGABYTES = 1024;

/** How many of some cores are worth using with this much memory. */
export const usableCores = (cores: number, megabytes: number): number =>
  Math.max(1, Math.min(cores, Math.floor(megabytes / PROCESS_MEGABYTES)));

/** The right to run one search. */
export interface Grant {
  /** Aborts if the search must give its memory to others. */
  readonly revoked: AbortSignal;
  /** Records the resident memory of the search's process. */
  report(megabytes: number): void;
  /** @param retained the memory that the main core's process keeps until its next search */
  release(retained?: number): void;
}

interface Usage {
  readonly revocation: AbortController;
  megabytes: number;
}

export class Allocator {
  readonly megabytes: number;
  readonly #cores: number;
  /** The oldest comes first. */
  readonly #running = new Set<Usage>();
  #main: Usage | undefined;
  #retained = 0;
  readonly #waitingForMain: ((grant: Grant) => void)[] = [];

  /** @param megabytes the memory of all searches together */
  constructor(cores: number, megabytes: number) {
    this.#cores = cores;
    this.megabytes = megabytes;
  }

  get isMainFree(): boolean {
    return this.#main === undefined;
  }

  /** Grants the main core as soon as it is free, in the order of the requests. */
  async main(): Promise<Grant> {
    return this.tryMain() ?? new Promise((resolve) => this.#waitingForMain.push(resolve));
  }

  tryMain(): Grant | undefined {
    return this.isMainFree ? this.#grant(true) : undefined;
  }

  /** Grants an idle core, if there is one and there is memory left for a process. It may be revoked. */
  trySpare(): Grant | undefined {
    const hasMemory =
      this.#used + Math.min(PROCESS_MEGABYTES, this.megabytes / this.#cores) <= this.megabytes;
    return this.#running.size < this.#cores && hasMemory ? this.#grant(false) : undefined;
  }

  get #used(): number {
    const kept = [...this.#running].filter(({ revocation }) => !revocation.signal.aborted);
    return sumOf(kept, ({ megabytes }) => megabytes) + (this.isMainFree ? this.#retained : 0);
  }

  #grant(isMain: boolean): Grant {
    const usage = { revocation: new AbortController(), megabytes: 0 };
    this.#running.add(usage);
    if (isMain) this.#main = usage;
    return {
      revoked: usage.revocation.signal,
      report: (megabytes) => {
        // A search that fills the memory by itself stops at its own limit, and would do so again.
        usage.megabytes = Math.min(megabytes, this.megabytes);
        this.#reclaimMemory();
      },
      release: (retained = 0) => {
        this.#running.delete(usage);
        if (!isMain) return;
        this.#main = undefined;
        this.#retained = retained;
        this.#waitingForMain.shift()?.(this.#grant(true));
      },
    };
  }

  #reclaimMemory(): void {
    for (const usage of [...this.#running].reverse())
      if (usage !== this.#main && this.#used > this.megabytes)
        usage.revocation.abort(RESULT_NOT_NEEDED);
  }
}
