/** Orders the choices of a level: the search tries each kind of step at its first moment before it tries any at its second. */

import { addCount } from '../../../language/collections.ts';
import type { TimerRounds } from './rounds.ts';
import { LONG_WAIT } from './stalls.ts';
import type { Step } from './step.ts';

/**
 * What a choice adds to the rank at its first moment. Each doubling of its moment adds 1, so one fault at any of its first seven moments
 * comes before two choices. A request in a stall completes that fault, and is cheaper, most of all after a change. A long wait is
 * as slow as many executions.
 */
const FIRST = { choice: 3, request: 1, afterChange: 0, longWait: 6 };

export class Breadth {
  /** That of the execution so far. Schedules with a lower one come first. */
  rank = 0;
  readonly #rounds: TimerRounds;
  /** How often each kind has been offered, since the execution last left the usual order. */
  readonly #offers = new Map<string, number>();

  constructor(rounds: TimerRounds) {
    this.#rounds = rounds;
  }

  /** @param steps those of the point, beginning with the usual one */
  rankAfter(step: Step, steps: readonly Step[]): number {
    if (step === steps[0]) return this.rank;
    const [index, kind] = [steps.indexOf(step), this.#kindOf(step)];
    const before = steps.slice(1, index).filter((other) => this.#kindOf(other) === kind);
    const moment = 1 + (this.#offers.get(kind) ?? 0) + before.length;
    return this.rank + this.#firstOf(step) + Math.floor(Math.log2(moment));
  }

  #firstOf({ cost, tag }: Step): number {
    if (cost === 'moment') return this.#rounds.hasChanged ? FIRST.afterChange : FIRST.request;
    return tag === LONG_WAIT ? FIRST.longWait : FIRST.choice;
  }

  noteTaken(taken: Step, steps: readonly Step[]): void {
    this.rank = this.rankAfter(taken, steps);
    if (taken !== steps[0]) this.#offers.clear();
    else for (const step of steps.slice(1)) addCount(this.#offers, this.#kindOf(step));
  }

  /** All variations are one kind, and so are the connections that one node has dialled. */
  #kindOf({ actor, tag = '', cost }: Step): string {
    if (cost === 'variation' || cost === 'turn') return 'variation';
    return String([
      actor?.task.name,
      actor?.call,
      tag.replace(/-\d+/, ''),
      this.#rounds.hasChanged,
    ]);
  }
}
