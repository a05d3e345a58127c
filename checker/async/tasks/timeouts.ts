/** Recognises a task that has failed by its own timeout. That only chooses the advice in a report, and excuses no failure. */

import { VirtualTimers } from '../runtime/virtual-timers.ts';
import type { Failure } from './failures.ts';

/** The errors of timers whose stacks no longer show that. */
const overwritten = new WeakSet<object>();

const isFromTimer = (error: unknown): boolean =>
  overwritten.has(Object(error)) ||
  String(Object(error).stack).includes(`${VirtualTimers.name}.fire `);

/**
 * Whether the callback of a timer has created the error or its cause, or a timer has ended the task during a call.
 * An error that only follows a timeout, such as a duplicate key in a retry, does not count.
 * @param isOvertaken whether the last event of the task was a timer, and it still has a pending call
 */
export const isTimeout = ({ kind, error }: Failure, isOvertaken: boolean): boolean =>
  kind === 'error' && (isOvertaken || [error, Object(error).cause].some(isFromTimer));

/** Drivers such as `pg` overwrite the stack of an error to show their caller. While `run` lasts, `isTimeout` still knows its origin. */
export function keepingOrigins<Result>(run: () => Promise<Result>): Promise<Result> {
  const { captureStackTrace } = Error;
  const capture: typeof captureStackTrace = (error, entry = capture) => {
    if (isFromTimer(error)) overwritten.add(error);
    captureStackTrace(error, entry);
  };
  Error.captureStackTrace = capture;
  return run().finally(() => {
    Error.captureStackTrace = captureStackTrace;
  });
}
