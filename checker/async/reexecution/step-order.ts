/** What decides which steps an execution may take: `task-order.ts`, or the in-memory network. The search chooses among them. */

import type { EnabledStep, NamedStep } from './enabled-step.ts';
import type { Verdict } from './network-hooks.ts';
import type { Task } from './task.ts';

export interface StepOrder {
  /** Moves on to the next point. If it returns a step, that is forced: it has no alternative, and is no part of the schedule. */
  reach(): EnabledStep | undefined;
  /** The steps at that point, with the faults last. There are none at the end. */
  enabled(): readonly NamedStep[];
  /** Lets the code run until it waits for the next step. */
  settle(): Promise<void>;
  onCrash?(task: Task): void;
  /** Returns the verdicts with which the execution ends, or undefined if it has further steps after all. */
  conclude<V extends Verdict>(verdicts: readonly V[]): readonly V[] | undefined;
  /** Frees whatever outlives the execution. */
  abandon?(): Promise<void>;
}
