/**
 * The history of calls on a shared object in a trace, with the longest valid linearization. Counterexamples to `linearizable` and
 * `sequentiallyConsistent` save and draw it.
 */
export interface CallsJson {
  /** The order that the linearization preserves: real time, or only the program order of each client. */
  readonly keeps: 'real-time' | 'program';
  readonly calls: readonly CallJson[];
}

/** One call of a client. */
export interface CallJson {
  readonly client: string;
  /** The call with its result: `read: A`. */
  readonly text: string;
  /** The number of the step that invokes the call; 0 if it is invoked initially. */
  readonly from: number;
  /** The number of the step that ends the call, if one does. */
  readonly to?: number;
  /** Whether the call has returned (`answered`), was interrupted (`cut off`), or is still running. */
  readonly end: 'answered' | 'cut off' | 'pending';
  /** The position in the linearization, from 1. A completed call without one fits nowhere. */
  readonly place?: number;
  /** The correct result at this position, if the call had a different result or none. */
  readonly instead?: string;
}
