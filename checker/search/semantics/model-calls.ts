/** Lets a report repeat the calls of the model's functions that the reference semantics makes, including those that return no step. */

import type { Transition } from './transition.ts';

/** A call of an action, a message handler or a timer handler. */
export interface ModelCall {
  readonly transition: Transition;
  /** The local state of the process, or the whole state of a state-machine model. */
  readonly input: unknown;
  run(input: unknown): unknown;
}

/** Undefined outside `collectCalls`. */
let collected: ModelCall[] | undefined;

export const noteCall = (call: ModelCall) => collected?.push(call);

/** Computes successors, and also returns the calls that this makes. */
export function collectCalls<Result>(compute: () => Result): readonly [Result, ModelCall[]] {
  try {
    collected = [];
    return [compute(), collected];
  } finally {
    collected = undefined;
  }
}
