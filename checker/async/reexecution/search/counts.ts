/** Counts the executions of a search, wherever they have run. */

import { addCount } from '../../../language/collections.ts';
import type { NamedStep } from '../enabled-step.ts';

export interface ExecutionSize {
  readonly steps: number;
  /** The budget of each fault. */
  readonly faults: readonly string[];
}

export const sizeOf = (steps: readonly NamedStep[]): ExecutionSize => ({
  steps: steps.length,
  faults: steps.flatMap(({ budget }) => budget ?? []),
});

export class ExecutionCounts {
  executions = 0;
  steps = 0;
  depth = 0;
  /** How often each budget was spent. */
  readonly faults = new Map<string, number>();

  add({ steps, faults }: ExecutionSize): void {
    this.executions++;
    this.steps += steps;
    this.depth = Math.max(this.depth, steps);
    for (const budget of faults) addCount(this.faults, budget);
  }
}
