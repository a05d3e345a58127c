import type { ProcessId } from '../values/process-id.ts';

/** A message: readonly data with a `kind`. The messages of a protocol are a union of such types. */
export interface Message {
  readonly kind: string;
}

/** A message that a step sends, with its receiver. */
export interface Send<M extends Message = Message> {
  readonly to: ProcessId;
  readonly message: M;
}

/** A timer that a step starts or stops. */
export interface TimerChange {
  readonly timer: string;
  /** The ticks until the timer is due; null stops it. */
  readonly ticks: number | null;
}

/** One possible step of a process: its next local state, the messages sent, the timers started and stopped. */
export class Step<Local, M extends Message = Message> {
  readonly next: Local;
  readonly sends: readonly Send<M>[];
  readonly timers: readonly TimerChange[];
  /** What distinguishes it from the other steps that are possible; see `withChoice`. */
  readonly choice: unknown;

  constructor(
    next: Local,
    sends: readonly Send<M>[],
    timers: readonly TimerChange[] = [],
    choice?: unknown,
  ) {
    this.next = next;
    this.sends = sends;
    this.timers = timers;
    this.choice = choice;
  }

  /**
   * The same step with what it chooses, where a function returns several: `elements.map((one) => step(…).withChoice(one))`. Traces show
   * it, and drivers of an implementation get it. The model itself cannot read it.
   */
  withChoice(choice: unknown): Step<Local, M> {
    const chosen = new Step(this.next, this.sends, this.timers, choice);
    createdEffects.note?.(chosen, this.withChoice);
    return chosen;
  }
}

/** The steps and messages that the functions of models make. */
export const createdEffects: {
  count: number;
  /** Called with each step and message that a function makes. @param by the function of the vocabulary that made it, such as `step` */
  note: ((one: Step<unknown> | Send, by: object) => void) | undefined;
} = { count: 0, note: undefined };

/** Notes a step or message that a function of a model makes. */
export function recordEffect<Made extends Step<unknown> | Send>(one: Made, by: object): Made {
  createdEffects.count++;
  createdEffects.note?.(one, by);
  return one;
}

/**
 * The result of a message handler, an action or a timer handler.
 *
 * - One step (made by `step`): the process takes it.
 * - An array of steps: a nondeterministic choice, each of them is explored.
 * - `false`, `null` or `undefined`: an action is not enabled; a message is ignored, that is received without
 *   effect, unless the spec says `ignored: 'kept'`; a timer handler has no effect.
 */
export type Outcome<Local, M extends Message = Message> =
  | Step<Local, M>
  | readonly Step<Local, M>[]
  | false
  | null
  | undefined;

/** The alternatives that a function of a model returned: none, one, or those of an array. What is no alternative alone is none there, either. */
export const toAlternatives = (returned: unknown): readonly unknown[] => {
  const all: readonly unknown[] = Array.isArray(returned) ? returned : [returned];
  return all.filter((one) => one !== undefined && one !== null && one !== false);
};
