/** The hidden state of a snapshotted fake, and the events that change it. Their field names appear in saved traces. */

import type { PendingTimer } from '../../runtime/virtual-timers.ts';
import { originalCall } from '../../tasks/driver.ts';
import type { CallOutcome } from '../replay/event-log.ts';
import type { CallInputs } from './fake-runtime.ts';

/** The name under which the method `[onCrash]` is called. */
export const ON_CRASH = '[onCrash]';

/** A call of a method or, without one, the firing of the first timer. */
export interface FakeEvent {
  readonly method?: string;
  /** The snapshots of the arguments. */
  readonly args?: readonly unknown[];
  /** How many milliseconds ago the call began, if its sleeps advance its clock. */
  readonly age?: number;
}

/** An event with its inputs, under the field names that saved traces use. */
interface LoggedEvent extends Omit<FakeEvent, 'args'> {
  readonly given?: readonly unknown[];
  readonly caller: string;
  readonly seed: string;
  readonly time: number;
  readonly reversesIds?: true;
}

/**
 * The exact state of a fake. The callback of a timer cannot be copied, so while timers are pending the state is the last snapshot without
 * any, plus the events since.
 */
export interface FakeState {
  readonly snapshot: string;
  readonly events?: readonly LoggedEvent[];
  /** The timer that is due first. */
  readonly timer?: FakeTimer;
}

export const timerEventsIn = ({ events = [] }: FakeState): number =>
  events.filter(({ method }) => method === undefined).length;

export interface FakeTimer extends Pick<PendingTimer, 'wait' | 'due'> {
  readonly isInterval: boolean;
  /** Whether any pending timer is worth waiting for once all tasks have ended. Intervals and timers after `unref()` are not. */
  readonly outlivesTasks: boolean;
}

/** The result of running one event. */
export interface FakeEventResult {
  /** Undefined if the call has not ended. */
  readonly outcome: CallOutcome | undefined;
  /** The state and the data afterwards; undefined if nothing has changed. */
  readonly next: { readonly state: FakeState; readonly data: unknown } | undefined;
  /** How often, and for how many milliseconds, the call has slept. */
  readonly sleeps: number;
  readonly slept: number;
  /** Whether the call has changed the data before it first slept. */
  readonly writesBeforeSleep: boolean;
  readonly hasReadDate: boolean;
  /** The random ids that the call has drawn. */
  readonly ids: readonly (readonly number[])[];
  /** Whether the method has returned a value without a promise. */
  readonly isSynchronous: boolean;
  readonly returnsPromise: boolean;
}

export function toLogged({ args, ...event }: FakeEvent, inputs: CallInputs): LoggedEvent {
  const { caller, seed, time, reversesIds } = inputs;
  const values = { caller: caller(), seed: seed(), time: time() };
  return {
    ...event,
    ...(args && { given: args }),
    ...values,
    ...(reversesIds() && { reversesIds: true }),
  };
}

export function fromLogged(logged: LoggedEvent): readonly [FakeEvent, CallInputs] {
  const { given: args = [], caller, seed, time, reversesIds = false, ...event } = logged;
  const inputs = {
    caller: () => caller,
    seed: () => seed,
    time: () => time,
    reversesIds: () => reversesIds,
  };
  return [{ ...event, args }, inputs];
}

export const describeEvent = (name: string, { method, args }: FakeEvent): string =>
  method === undefined ? `a timer of ${name}` : originalCall(name, method, args).name;
