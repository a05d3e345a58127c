/**
 * The states and transitions of the model that represents async code with snapshotted fakes. The field names of states appear in saved
 * traces.
 */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import type { TaskBound, TaskFault } from '../../tasks/settings.ts';
import type { Fields } from '../../tasks/values/property-data.ts';
import type { FakeRequest } from '../replay/event-log.ts';

/** A request that has timed out for its task, but may still take effect. */
interface TimedOutRequest {
  readonly task: string;
  /** The incarnation of the task that sent it. */
  readonly life: number;
  readonly id: number;
  readonly request: FakeRequest;
}

/** The hidden state that belongs to no task or fake, including how often each fault has happened. */
interface SharedState extends Partial<Readonly<Record<TaskFault, number>>> {
  /** The virtual time in milliseconds. */
  readonly time: number;
  /** The requests that have timed out, but are still in flight. */
  readonly strays?: readonly TimedOutRequest[];
  /** Whether a task has failed in a way that may be a violation. */
  readonly hasFailure?: true;
  /** The bound that this state exceeds, so that the search prunes it. */
  readonly beyond?: TaskBound;
}

/** The data of each fake and the status of each task, by name. */
export type State = Fields & { readonly [HIDDEN_FIELD]: SharedState };

/** A transition. */
export interface TaskStep {
  /** Describes it for traces. */
  readonly words: () => string;
  readonly changes: Fields;
  /** The fake that a request reads without changing it. */
  readonly reads?: string | undefined;
}

/** Adds a change of the shared state to the changes of a step. */
export function withShared(state: State, step: TaskStep, change: Partial<SharedState>): TaskStep {
  const { changes } = step;
  // A step that changes the shared state has all of it.
  const { strays = [], ...shared } = {
    ...((changes[HIDDEN_FIELD] ?? state[HIDDEN_FIELD]) as SharedState),
    ...change,
  };
  const next = strays.length === 0 ? shared : { ...shared, strays };
  return { ...step, changes: { ...changes, [HIDDEN_FIELD]: next } };
}

/** A step that a bound prunes. The search counts it, but does not continue there. */
export function prunedStep(state: State, beyond: TaskBound): TaskStep {
  const words = () => `more than the bound ${beyond} allows`;
  return withShared(state, { words, changes: {} }, { beyond });
}
