/**
 * Decides which timers of a process real time allows to fire next. A step takes no time, but any time may pass between two steps, so a short
 * timer that starts late may fire after a long one. The only known durations are lower bounds: a timer fires no earlier than its delay.
 */

/** The delay that stands for an immediate. A timer waits for at least 1 ms. */
const IMMEDIATE = 0;

interface Start {
  readonly step: number;
  readonly delay: number;
}

interface LoopStep {
  /** For each step up to this one, the least number of milliseconds that have passed since. */
  readonly elapsed: readonly number[];
  /** The timer or immediate that the step runs, if any. */
  readonly fired: Start | undefined;
}

export class TimerOrder {
  readonly #steps: LoopStep[] = [];
  readonly #starts = new Map<number, Start>();

  /** @param id the timer or immediate that the step runs, if any */
  beginStep(id?: number): void {
    const fired = id === undefined ? undefined : this.#starts.get(id);
    const atStart = fired && this.#steps[fired.step]!.elapsed.map((time) => time + fired.delay);
    const before = this.#steps.at(-1)?.elapsed ?? [];
    const elapsed = before.map((time, step) => Math.max(time, atStart?.[step] ?? 0));
    this.#steps.push({ elapsed: [...elapsed, 0], fired });
  }

  /** Records that the running step has started or refreshed a timer. */
  start(id: number, delay: number): void {
    this.#starts.set(id, { step: this.#steps.length - 1, delay });
  }

  /** @param pending the ids of the timers and immediates, in the order in which they were started or refreshed */
  next(pending: readonly number[]): readonly number[] {
    const starts = pending.map((id) => this.#starts.get(id)!);
    return pending.filter((_, index) =>
      starts.every((other, position) => !this.#precedes(other, starts[index]!, position < index)),
    );
  }

  /** Whether `first` must fire before `second`. */
  #precedes(first: Start, second: Start, isOlder: boolean): boolean {
    if (first.delay === second.delay) return isOlder;
    if (second.delay === IMMEDIATE || first.step > second.step) return false;
    const { elapsed, fired } = this.#steps[second.step]!;
    // After the main script and after an immediate, the loop reaches its timers before its immediates. A timer of 1 ms can also
    // become due while the loop is still running timers.
    if (first.delay === IMMEDIATE)
      return second.delay > 1 && second.step > 0 && fired?.delay !== IMMEDIATE;
    if (first.step === second.step) return first.delay < second.delay;
    return elapsed[first.step]! + second.delay > first.delay && !this.#continuesBatch(second);
  }

  /** A busy Node.js runs all overdue timers with one delay, before it looks at those with other delays. */
  #continuesBatch({ step, delay }: Start): boolean {
    return this.#steps.at(-1)?.fired?.delay === delay && step < this.#steps.length - 1;
  }
}
