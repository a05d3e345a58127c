/** The contract between a role with `replay: eventLoop()` and the virtual event loop in `async/`, which this layer may not import. */

import { isMap } from 'immutable';
import type { SourceOptions } from '../../sources/sources.ts';

/** The value of `replay` for a role that uses promises and timers. */
export interface EventLoop {
  /** Creates the loop of one process, for one replay. */
  start(options: LoopOptions): RunningLoop;
}

export interface LoopOptions extends SourceOptions {
  /** The callback whose origin `describe` will be asked for. Capturing a stack for every one would be slow. */
  readonly traced: number | undefined;
}

export interface RunningLoop {
  /**
   * Runs code as one step, and then promise callbacks until none is left.
   * @throws the first error that nothing has caught
   */
  run(code: () => void): void;
  /** Like `run`, for the callback of a pending timer or immediate. */
  fire(id: number): void;
  /** Runs code with the loop's clock, but without taking a step. */
  withClock<Result>(code: () => Result): Result;
  /** The ids of the timers and immediates that real time allows to fire next. */
  next(): { readonly timeout: readonly number[]; readonly immediate: readonly number[] };
  /** The delay and the origin of the traced callback, for traces. */
  describe(): unknown;
  discard(): void;
}

/** The actions that a role with an event loop gains. Each completes one pending event. */
export const EVENTS = ['timeout', 'immediate', 'disk write'] as const;

/** Whether an event only continues earlier work, so that no budget counts it. */
export const isCompletion = (event: string): boolean =>
  event === 'immediate' || event === 'disk write';

/** The internal field that counts the timers that have fired. It survives crashes. */
export const FIRED = '~ fired';

/**
 * Counts the timers that have fired in roles with an `eventLoop`. Use it as the measure of a bound named `timeouts`, which replaces the
 * default limit of three firings in total.
 * @param localOrState the local state of one process, as in `atMost(1, 'node', firedTimers)`, or the whole state
 */
export function firedTimers(localOrState: unknown): number {
  const fields: object = Object(localOrState);
  if (FIRED in fields) return countIn(fields);
  const locals = Object.values(fields).flatMap((role) => (isMap(role) ? [...role.values()] : []));
  return locals.reduce<number>((sum, local) => sum + countIn(Object(local)), 0);
}

const countIn = (local: object): number => (FIRED in local ? Number(local[FIRED]) : 0);
