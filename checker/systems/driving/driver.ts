/**
 * The types of a driver, which the user writes for model-based testing to map each step of a model to a call of the real implementation.
 */

import type { Message } from '../../language/model/effects.ts';
import type { Delivered } from '../../language/model/role.ts';
import type { Envelope, Subject } from '../../language/model/subject.ts';
import type { ProcessId } from '../../language/values/process-id.ts';

/**
 * Performs one step of a process in the implementation. A returned promise is awaited.
 * @param choice the model's choice among several steps, if it declares one with `withChoice`. A model's type does not include the type of
 * its choices, and `never` lets a handler declare any: `(self, key: string) => …`
 */
type Handler = (self: ProcessId, choice: never) => unknown;

/**
 * The handlers for the steps of one role. A handler's return value travels with the messages that the model sends in that step, and is
 * passed to the receiver's handler, so the model acts as the implementation's network.
 */
export interface RoleDriver<M extends Message = Message> {
  readonly actions?: { readonly [action: string]: Handler };
  /**
   * Handlers by kind of message, as in the model. Each receives the message, with its sender as `from`; the return value of the sender's
   * handler; and the choice, as in `Handler`.
   */
  readonly on?: {
    readonly [Kind in M['kind']]?: (
      message: Delivered<M, Kind>,
      self: ProcessId,
      payload: never,
      choice: never,
    ) => unknown;
  };
  /** Only for timers that the test itself must fire. Others are due when a tick passes. */
  readonly timers?: { readonly [timer: string]: Handler };
  readonly crash?: Handler;
  readonly restart?: Handler;
  /** The network loses a message to a process of this role. Only needed if the implementation waits for the network. */
  readonly loss?: (message: Delivered<M>, self: ProcessId) => unknown;
  /** The network duplicates a message to a process of this role. Needed only when `loss` is, because the copy arrives like any message. */
  readonly duplication?: (message: Delivered<M>, self: ProcessId) => unknown;
}

/** Connects an implementation to a model, whose structure it mirrors. */
export interface Driver<S extends Subject = Subject, M extends Message = Message> {
  /** The roles that the implementation plays. The model plays the others. */
  readonly roles: { readonly [Role in keyof S['locals']]?: RoleDriver<M> };
  /** A tick passes: `() => vi.advanceTimersByTimeAsync(1000)`. */
  readonly tick?: () => unknown;
  /**
   * Compares the implementation with the model, with Vitest's own `expect`. Called in the initial state and after each step, but not while
   * a timer of a driven role is due: real timers do not wait. Only an exception fails the test.
   * @param sent the messages that the driven roles should have sent since the last call, without their start-up messages
   */
  readonly compare: (state: S['view'], sent: readonly Envelope<M>[], world: S['world']) => unknown;
}
