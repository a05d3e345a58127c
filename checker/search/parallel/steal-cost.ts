import { sizeLimits } from '../fast-engine/size-limits.ts';
import { startStopwatch } from '../limits/stopwatch.ts';

/** A stolen state is first rebuilt, and then expanded. */
const MIN_COST = 2;

/** The weight of the earlier blocks against the latest one. */
const DECAY = 0.95;

/** An estimate has fallen by half after this many times the duration of its block, so that one slow block cannot end all stealing. */
const LIFETIME = 50;

/**
 * Estimates how many times as long a stolen state takes as one that the thread has found itself. That is 2 or 3 if neighbours share their
 * ancestors, but thousands in a deep model, where careless stealing would take far longer than the search.
 */
export class StealCost {
  readonly #clock = startStopwatch();
  #blockStart = 0;
  #own = { seconds: 0, states: 0 };
  #latest = { cost: MIN_COST, seconds: 1, end: 0 };

  get estimate(): number {
    const { cost, seconds, end } = this.#latest;
    const aged = cost / (1 + (this.#clock() - end) / (LIFETIME * seconds));
    return aged > MIN_COST ? Math.min(aged, sizeLimits.maxStealCost) : MIN_COST;
  }

  beginBlock(): void {
    this.#blockStart = this.#clock();
  }

  endBlock(states: number, isStolen: boolean): void {
    const end = this.#clock();
    const seconds = end - this.#blockStart;
    const own = this.#own;
    if (!isStolen)
      this.#own = { seconds: DECAY * own.seconds + seconds, states: DECAY * own.states + states };
    else if (own.seconds > 0) {
      const cost = seconds / states / (own.seconds / own.states);
      this.#latest = { cost: (this.estimate + cost) / 2, seconds, end };
    }
  }
}
