/** Decides how a fake's method that sleeps affects the search: as latency, as a poll that blocks, or as a delay in virtual time. */

import { LATENCY } from '../../tasks/time.ts';
import type { Fields } from '../../tasks/values/property-data.ts';
import type { CallOutcome, Waiting } from '../replay/event-log.ts';
import type { FakeEventResult } from './fake-state.ts';

/** The effect of a call on the state, and its outcome. */
export interface CallEffect {
  /** The fields of the state that it changes. */
  readonly changes: Fields;
  readonly isRead: boolean;
  readonly outcome: CallOutcome;
  /** Describes the assertion that the method has failed. */
  readonly failedAssertion?: string | undefined;
  /** False if the method has returned or thrown without a promise. */
  readonly returnsPromise?: boolean;
  /** For a call that sleeps longer than `LATENCY`: the alternative in which the sleep takes virtual time. */
  readonly slow?: CallEffect;
}

/** A call that fails after this many sleeps may have been polling. */
const MIN_POLLS = 3;

/** Functions that run one call in different states. */
interface CallRunner {
  /** Runs it in the present state, as if it had started `age` milliseconds ago. */
  run(age?: number): FakeEventResult;
  runInInitialState(): FakeEventResult;
  changesOf(execution: FakeEventResult): Fields;
  /** The virtual time. */
  time(): number;
}

/**
 * Decides what the sleeps in a call mean; `waiting` records a sleep that is in progress. Latency is skipped, a poll blocks until it
 * succeeds or gives up, and a long sleep may take its time.
 * @returns undefined if the call is blocked
 */
export function effectOfCall(
  waiting: Waiting | undefined,
  runner: CallRunner,
): CallEffect | undefined {
  if (waiting?.until !== undefined && runner.time() < waiting.until) return undefined;
  if (waiting?.outcome) return readEffect(waiting.outcome);
  const execution = runner.run();
  if (isPollWithDeadline(execution, runner)) return effectOfPoll(waiting, runner);
  const { outcome, next, slept, writesBeforeSleep, returnsPromise } = execution;
  if (outcome === undefined) return undefined;
  const changes = runner.changesOf(execution);
  const effect = { changes, isRead: next === undefined, outcome, returnsPromise };
  if (waiting || slept <= LATENCY) return effect;
  const span = { since: runner.time(), until: runner.time() + slept };
  const slow = writesBeforeSleep
    ? waitingEffect({ ...span, outcome }, changes)
    : waitingEffect(span);
  return { ...effect, slow };
}

/** A poll that watches the clock never ends while the clock stands still. One that counts fails, and sleeps less in the initial state. */
function isPollWithDeadline(result: FakeEventResult, runner: CallRunner): boolean {
  const { outcome, next, sleeps, hasReadDate } = result;
  if (outcome === undefined) return sleeps > 0 && hasReadDate;
  const hasFailed = next === undefined && ('threw' in outcome || !outcome.returned);
  return hasFailed && sleeps >= MIN_POLLS && runner.runInInitialState().sleeps < sleeps;
}

/** A poll first notes when it began, and gives up once it has waited long enough. */
function effectOfPoll(waiting: Waiting | undefined, runner: CallRunner): CallEffect | undefined {
  const age = waiting ? runner.time() - waiting.since : 0;
  const { outcome, next, slept } = runner.run(age);
  // A poll that would succeed later is simply blocked until then.
  if (outcome === undefined || next !== undefined) return undefined;
  if (!waiting) return waitingEffect({ since: runner.time() });
  return slept <= age ? readEffect(outcome) : undefined;
}

const readEffect = (outcome: CallOutcome): CallEffect => ({ changes: {}, isRead: true, outcome });

const waitingEffect = (waiting: Waiting, changes: Fields = {}): CallEffect => ({
  changes,
  isRead: false,
  outcome: { returned: undefined, waiting },
});
