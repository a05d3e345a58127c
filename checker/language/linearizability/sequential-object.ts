/** The types that all linearizability checks share: calls, their responses, and sequential specifications. */

import type { CallJson } from '../property/calls-json.ts';
import type { ProcessId } from '../values/process-id.ts';

/** A call of a shared object: plain data with a kind, such as `{ kind: 'write', value: 'A' }`. */
export interface Call<Kind extends string = string> {
  readonly kind: Kind;
}

/**
 * The sequential specification of a shared object: its behaviour when clients call it one at a time. States, calls and responses are data,
 * and `apply` is pure.
 */
export interface SequentialObject<C extends Call, Response, State = unknown> {
  readonly name: string;
  readonly initial: State;
  /** Returns the state after a call and its response, or undefined if the call blocks, as on a held lock. */
  readonly apply: (
    state: State,
    call: C,
    client: ProcessId,
  ) => readonly [state: State, response: Response] | undefined;
  /** Calls with different keys do not affect one another. A recorded history is then checked key by key, which is much faster. */
  readonly key?: (call: C) => unknown;
  /** Whether 'ok' means that a call returns no value, so that a real store may return anything for it. */
  readonly okIsAnything?: boolean;
}

/** A sequential specification with its types erased. It must only receive calls of its own type. */
export type AnyObject = SequentialObject<Call, unknown>;

/** A call that a client made, in a model or in a real system. */
export interface TimedCall<C extends Call = Call, Client = ProcessId> {
  readonly client: Client;
  readonly call: C;
  /**
   * The times of its invocation and completion, on one clock; in a model, step numbers. A call that never completed may take effect at any
   * later time, or never.
   */
  readonly from: number;
  readonly to?: number;
  /** The response. In a model it is undefined if a crash interrupted the call, which may then also take effect at any later time. */
  readonly answer?: unknown;
}

/** Whether a call in a model got a response, was interrupted by a crash, or is still pending. */
export const callStatus = ({ to, answer }: TimedCall): CallJson['end'] => {
  if (to === undefined) return 'pending';
  return answer === undefined ? 'cut off' : 'answered';
};
