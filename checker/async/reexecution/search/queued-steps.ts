/** Remembers the steps that a search has queued, so that it does not try one again after an equal history. */

import { getOrCreate } from '../../../language/collections.ts';
import { LOOK } from '../enabled-step.ts';
import type { BranchPoint } from '../history.ts';

interface QueuedStep {
  readonly key: string;
  readonly reader?: string | undefined;
  readonly preemptions: number;
  readonly cost: number;
}

export class QueuedSteps {
  /** For each step in each state, the budgets with which it has been queued. */
  readonly #budgets = new Map<string, (readonly number[])[]>();

  /** Adds a step, and returns false instead if it has been queued in the same state, with at least as much left of every budget. */
  add(
    { state, current, left }: BranchPoint,
    { key, reader, preemptions, cost }: QueuedStep,
  ): boolean {
    // A wait may leave the running task as it is, unless the step that follows is fixed.
    const next = key === LOOK ? (reader ?? `after ${current}`) : '';
    const earlier = getOrCreate(this.#budgets, `${state} ${key} ${next}`, () => []);
    const budgets = [...left, -preemptions, -cost];
    if (earlier.some((other) => budgets.every((amount, index) => other[index]! >= amount)))
      return false;
    earlier.push(budgets);
    return true;
  }
}
