/** Lets a report repeat the calls of the model's functions that the reference semantics makes, including those that return no step. */

import { DynamicVariable } from '../../language/dynamic-variable.ts';
import type { Transition } from './transition.ts';

/** A call of an action, a message handler, a timer handler or `recover`. */
export interface ModelCall {
  readonly transition: Transition;
  /** The local state of the process, or the whole state of a state-machine model. */
  readonly input: unknown;
  run(input: unknown): unknown;
}

/** Undefined outside `collectModelCalls`. */
const collected = new DynamicVariable<ModelCall[] | undefined>(undefined);

export const noteCall = (call: ModelCall) => collected.value?.push(call);

/** Computes successors, and also returns the calls that this makes. */
export function collectModelCalls<Result>(compute: () => Result): readonly [Result, ModelCall[]] {
  const calls: ModelCall[] = [];
  return [collected.with(calls, compute), calls];
}
