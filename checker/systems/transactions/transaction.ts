/** The types of a recorded list-append history, which `checkTransactions` checks for isolation anomalies. */

import type { RecordedCall } from '../histories/recorded-call.ts';

/** A step of a transaction: it appends a value to the list of a key, or reads the list. */
export type Operation =
  | { readonly kind: 'append'; readonly key: string; readonly value: number }
  | { readonly kind: 'read'; readonly key: string; readonly value?: undefined };

/** The response to an operation: the list that a `read` returned, or nothing for an `append`. */
export type Answer = readonly number[] | undefined;

/**
 * A transaction that a client requested, with times as in a recorded call. Without a completion time, it may or may not have taken effect.
 * With a completion time but no responses, it was aborted, and must have had no effect.
 */
export interface RecordedTransaction extends Pick<RecordedCall, 'client' | 'from' | 'to'> {
  readonly operations: readonly Operation[];
  /** The responses, one for each operation. */
  readonly answers?: readonly Answer[];
  /** Whether it is a final read, after all other transactions have ended. An append that is missing there was lost. */
  readonly isLast?: boolean;
}

/** Whether a transaction certainly had no effect. */
export const isAborted = ({ to, answers }: RecordedTransaction): boolean =>
  to !== undefined && answers === undefined;
