/** Decides how a fake's method that sleeps affects the search: as latency, as a poll that blocks, or as a delay in virtual time. */

import { LATENCY } from '../../tasks/time.ts';
import type { Fields } from '../../tasks/values/data.ts';
import type { Outcome, Request, Waiting } from '../replay/event-log.ts';
import type { Execution } from './fake-state.ts';

/** The effect of a call on the state, and its outcome. */
export interface Effect {
  /** The fields of the state that it changes. */
  readonly changes: Fields;
  readonly isRead: boolean;
  readonly outcome: Outcome;
  /** False if the method has returned or thrown without a promise. */
  readonly returnsPromise?: boolean;
  /** For a call that sleeps longer than `LATENCY`: the alternative in which the sleep takes virtual time. */
  readonly slow?: Effect;
}

/** A call that fails after this many sleeps may have been polling. */
const MIN_POLLS = 3;

/** Functions that run one call under different conditions. */
export interface Trials {
  /** Runs it in the present state; see `FakeHost.age`. */
  run(age?: number): Execution;
  runInInitialState(): Execution;
  changesOf(execution: Execution): Fields;
  /** The virtual time. */
  time(): number;
}

/**
 * Decides what the sleeps in a call mean. Latency is skipped, a poll blocks until it succeeds or gives up, and a long sleep may take its time.
 * @returns undefined if the call is blocked
 */
export function effectOfCall(waiting: Request['waiting'], trials: Trials): Effect | undefined {
  if (waiting?.until !== undefined && trials.time() < waiting.until) return undefined;
  if (waiting?.outcome) return readEffect(waiting.outcome);
  const execution = trials.run();
  if (isPollWithDeadline(execution, trials)) return effectOfPoll(waiting, trials);
  const { outcome, next, slept, actsFirst, returnsPromise } = execution;
  if (outcome === undefined) return undefined;
  const changes = trials.changesOf(execution);
  const effect = { changes, isRead: next === undefined, outcome, returnsPromise };
  if (waiting || slept <= LATENCY) return effect;
  const span = { since: trials.time(), until: trials.time() + slept };
  const slow = actsFirst ? waitingEffect({ ...span, outcome }, changes) : waitingEffect(span);
  return { ...effect, slow };
}

/** A poll that watches the clock never ends while the clock stands still. One that counts fails, and sleeps less in the initial state. */
function isPollWithDeadline(
  { outcome, next, sleeps, hasReadDate }: Execution,
  trials: Trials,
): boolean {
  if (outcome === undefined) return sleeps > 0 && hasReadDate;
  const hasFailed = next === undefined && ('threw' in outcome || !outcome.returned);
  return hasFailed && sleeps >= MIN_POLLS && trials.runInInitialState().sleeps < sleeps;
}

/** A poll first notes when it began, and gives up once it has waited long enough. */
function effectOfPoll(waiting: Request['waiting'], trials: Trials): Effect | undefined {
  const age = waiting ? trials.time() - waiting.since : 0;
  const { outcome, next, slept } = trials.run(age);
  // A poll that would succeed later is simply blocked until then.
  if (outcome === undefined || next !== undefined) return undefined;
  if (!waiting) return waitingEffect({ since: trials.time() });
  return slept <= age ? readEffect(outcome) : undefined;
}

const readEffect = (outcome: Outcome): Effect => ({ changes: {}, isRead: true, outcome });

const waitingEffect = (waiting: Waiting, changes: Fields = {}): Effect => ({
  changes,
  isRead: false,
  outcome: { returned: undefined, waiting },
});
