/** Orders the choices of a level: the search tries each kind of step at its first moment before it tries any at its second. */

import { addCount } from '../../../language/collections.ts';
import type { Step } from './step.ts';
import { LONG_WAIT } from './waits.ts';

/**
 * What a choice adds to the rank at its first moment. Each doubling of its moment adds 1, so one fault at any of its first seven moments
 * comes before two choices. The timing of the requests in a stall only completes that fault, so it is cheaper, most of all after a change.
 * A long wait is as slow as many executions.
 */
const FIRST = { choice: 3, inStall: 1, afterChange: 0, longWait: 6 };

export class Breadth {
  /** That of the execution so far. Schedules with a lower one come first. */
  rank = 0;
  /** Whether the nodes are idle at the present point, or a timer has just changed a field. Such moments are kinds of their own. */
  occasion: 'idle' | 'change' | undefined;
  /** How often each kind has been offered, since the execution last left the usual order. */
  readonly #offers = new Map<string, number>();

  /** @param steps those of the point, beginning with the usual one */
  rankAfter(step: Step, steps: readonly Step[]): number {
    if (step === steps[0]) return this.rank;
    const [index, kind] = [steps.indexOf(step), this.#kindOf(step)];
    const before = steps.slice(1, index).filter((other) => this.#kindOf(other) === kind);
    const moment = 1 + (this.#offers.get(kind) ?? 0) + before.length;
    return this.rank + this.#firstOf(step) + Math.floor(Math.log2(moment));
  }

  noteTaken(taken: Step, steps: readonly Step[]): void {
    this.rank = this.rankAfter(taken, steps);
    if (taken !== steps[0]) this.#offers.clear();
    else for (const step of steps.slice(1)) addCount(this.#offers, this.#kindOf(step));
  }

  /** Only in a stall do idle nodes have free alternatives. */
  #firstOf({ cost, tag }: Step): number {
    if (tag === LONG_WAIT) return FIRST.longWait;
    if (cost === 'moment') return this.occasion === 'change' ? FIRST.afterChange : FIRST.inStall;
    return cost === undefined && this.occasion === 'idle' ? FIRST.inStall : FIRST.choice;
  }

  /** All variations are one kind, and so are the connections that one node has dialled. */
  #kindOf({ actor, tag = '', cost }: Step): string {
    if (cost === 'variation' || cost === 'turn') return 'variation';
    return String([actor?.task.name, actor?.call, tag.replace(/-\d+/, ''), this.occasion]);
  }
}
