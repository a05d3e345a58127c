/**
 * Just-in-time linearization (Lowe, "Testing for Linearizability", 2017): one pass over a recorded history that keeps only the current
 * configurations, so that a long history costs time but no memory.
 */

import type { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';
import { endOf } from './timeline.ts';

/** The limit on concurrent calls. One bit for each, together with the state of the object, must fit in an exact number. */
const MOST_RUNNING = 30;
const STATE = 2 ** MOST_RUNNING;

/** A running call and the bit that represents it. */
interface Running {
  readonly call: TimedCall;
  readonly operation: number;
  /** Undefined if the call has no response. */
  readonly answer: number | undefined;
  readonly bit: number;
}

/** A bit set of the running calls that have taken effect, and the state of the object, packed into one number. */
type End = number;

/** The average number of configurations per call that a history may need. */
const MOST_ENDS = 100;

/**
 * Finds the earliest call, by completion time, that cannot be linearized. A call takes effect only when a response requires it.
 * @param calls in the order of their invocation
 * @param limit the maximum number of configurations at a time
 * @returns no call if the history is linearizable; undefined if it is undecided
 */
export function firstUnexplained(
  calls: readonly TimedCall[],
  object: MemoisedObject,
  most: number,
): readonly TimedCall[] | undefined {
  let running: readonly Running[] = [];
  let begun = 0;
  let left = most + MOST_ENDS * calls.length;
  let ends: readonly End[] = [object.initial * STATE];
  const answered = calls.filter(({ to }) => to !== undefined).sort((a, b) => endOf(a) - endOf(b));
  for (const call of answered) {
    for (let next = calls[begun]; next && next.from <= endOf(call); next = calls[++begun])
      running = [...running, runningOf(next, running, object)];
    if (running.length > MOST_RUNNING) return undefined;
    const { bit } = running.find((one) => one.call === call)!;
    const all = endsUntil(bit, ends, running, object, Math.min(most, left));
    if (all === undefined) return undefined;
    ends = all.filter((end) => hasPlaced(end, bit)).map((end) => end - bit);
    if (ends.length === 0) return [call];
    left -= all.length;
    running = running.filter((one) => one.call !== call);
  }
  return [];
}

const hasPlaced = (end: End, bit: number): boolean => ((end % STATE) & bit) !== 0;

/**
 * Linearizes more running calls until the call with `bit` has taken effect, and returns all configurations reached; undefined if there are
 * too many.
 */
function endsUntil(
  bit: number,
  ends: readonly End[],
  running: readonly Running[],
  object: MemoisedObject,
  most: number,
): readonly End[] | undefined {
  const all = new Set(ends);
  const unanswered = running.filter(({ answer }) => answer === undefined);
  /** Whether a call without a response has taken effect needlessly, because the state is the same without it. */
  const isWasteful = (end: End) =>
    unanswered.some((one) => hasPlaced(end, one.bit) && all.has(end - one.bit));
  // The loop also visits what it adds.
  for (const end of all) {
    if (hasPlaced(end, bit)) continue;
    for (const next of endsAfter(end, running, object)) if (!isWasteful(next)) all.add(next);
    if (all.size > most) return undefined;
  }
  return [...all];
}

function runningOf(call: TimedCall, running: readonly Running[], object: MemoisedObject): Running {
  let bit = 1;
  while (running.some((one) => one.bit === bit)) bit *= 2;
  const answer = call.to === undefined ? undefined : object.answers.idOf(call.answer);
  return { call, operation: object.operationOf(call), answer, bit };
}

/** The configurations after one more call. A call without a response that changes nothing is skipped. */
function* endsAfter(end: End, running: readonly Running[], object: MemoisedObject): Iterable<End> {
  const placed = end % STATE;
  const state = (end - placed) / STATE;
  for (const { operation, answer, bit } of running) {
    if ((placed & bit) !== 0) continue;
    const effect = object.effectOf(state, operation);
    const fits = answer === undefined ? effect?.state !== state : effect?.answer === answer;
    if (effect !== null && fits) yield effect.state * STATE + placed + bit;
  }
}
