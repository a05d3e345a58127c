/** Enforces the time limit and Ctrl-C during long synchronous work, which no timer or event can interrupt. Loops poll `checkDeadline`. */

import { DynamicVariable } from '../../language/dynamic-variable.ts';
import { DeadlinePassed } from '../../language/errors.ts';
import { originalOf } from '../../language/sources/patch.ts';
import { runInMacrotask } from './macrotask.ts';
import { isInterrupted, noteControl } from './running-call.ts';

/** Tests replace the global clock, and model functions are forbidden to read it. */
const now = originalOf(performance.now).bind(performance);

/** Why a deadline ended some work. */
export type Cutoff = 'time' | 'interrupted';

/** The result of work that a deadline may have ended. */
export type Attempt<Result> =
  | { readonly result: Result; readonly cutoff?: undefined }
  | { readonly result?: undefined; readonly cutoff: Cutoff };

/** The default grace period, in seconds. It lets a search that was stopped still confirm what it has found. */
const GRACE = 2;

const current = new DynamicVariable<Deadline | undefined>(undefined);

/**
 * Ends the current `Deadline.attempt` if its time is up. Every loop of the checker whose length depends on the model calls this, but never
 * from within a model function, which could catch the exception.
 */
export function checkDeadline(): void {
  noteControl();
  current.value?.check();
}

/** Applies the time limit and Ctrl-C to synchronous work. Once it notices either, all its attempts share one grace period. */
export class Deadline {
  readonly #limit: number;
  readonly #grace: number;
  readonly #signal: AbortSignal | undefined;
  #noticedAt: number | undefined;
  #cutoff: Cutoff | undefined;

  /** @param seconds the time that is left, which may be negative */
  constructor(seconds = Infinity, signal?: AbortSignal, grace = GRACE) {
    this.#limit = now() + 1000 * seconds;
    this.#grace = 1000 * grace;
    this.#signal = signal;
  }

  /** Runs work until it returns or `checkDeadline` ends it. After one attempt has been ended, no other starts. */
  attempt<Result>(work: () => Result): Attempt<Result> {
    if (this.#cutoff !== undefined) return { cutoff: this.#cutoff };
    try {
      const result = current.with(this, work);
      // The work may have caught the exception, and then its result is incomplete.
      return this.#cutoff === undefined ? { result } : { cutoff: this.#cutoff };
    } catch (error) {
      if (this.#cutoff === undefined) throw error;
      return { cutoff: this.#cutoff };
    }
  }

  /** Like `attempt`, but in its own macrotask, for work of several asynchronous stages. @throws DeadlinePassed if it was ended */
  async run<Result>(work: () => Result): Promise<Result> {
    const attempt = await runInMacrotask(() => this.attempt(work));
    if (attempt.cutoff !== undefined) throw new DeadlinePassed();
    return attempt.result;
  }

  /** Awaits work that uses `run`. Returns undefined if it was ended. */
  async unlessCutOff<Result>(work: Promise<Result>): Promise<Result | undefined> {
    try {
      return await work;
    } catch (error) {
      if (this.#cutoff === undefined) throw error;
      return undefined;
    }
  }

  /** Why an attempt was ended, if one was. */
  get cutoff(): Cutoff | undefined {
    return this.#cutoff;
  }

  /** @throws DeadlinePassed if the grace period is over */
  check(): void {
    // A signal is aborted by an event, which cannot arrive during synchronous work.
    const isAborted = this.#signal !== undefined && (this.#signal.aborted || isInterrupted());
    if (!isAborted && (this.#limit === Infinity || now() < this.#limit)) return;
    this.#noticedAt ??= now();
    if (now() - this.#noticedAt < this.#grace) return;
    this.#cutoff ??= isAborted ? 'interrupted' : 'time';
    throw new DeadlinePassed();
  }
}
