/**
 * Just-in-time linearization (Lowe, "Testing for Linearizability", 2017): one pass over a recorded history that keeps only the current
 * configurations, so that a long history costs time but no memory.
 */

import type { MemoisedObject } from '../../search/linearizability/memoised-object.ts';
import type { TimedCall } from '../../search/linearizability/sequential-object.ts';
import { completedCalls, completionTime } from './timeline.ts';

/** The limit on concurrent calls. One bit for each, together with the state of the object, must fit in an exact number. */
const MAX_RUNNING = 30;
const STATE_UNIT = 2 ** MAX_RUNNING;

/** A running call and the bit that represents it. */
interface RunningCall {
  readonly call: TimedCall;
  readonly operation: number;
  /** Undefined if the call has no response. */
  readonly response: number | undefined;
  readonly bit: number;
}

/** A bit set of the running calls that have taken effect, and the state of the object, packed into one number. */
type Config = number;

/** Each linearized call raises the limit on configurations by this number, so that a history is not undecided merely because it is long. */
export const CONFIGURATIONS_PER_CALL = 1000;

/**
 * Finds the earliest call, by completion time, that cannot be linearized. A call takes effect only when a response requires it.
 * @param calls in the order of their invocation
 * @param limit the maximum number of configurations at a time
 * @returns no call if the history is linearizable; undefined if it is undecided
 */
export function findFirstNonLinearizable(
  calls: readonly TimedCall[],
  object: MemoisedObject,
  limit: number,
): readonly TimedCall[] | undefined {
  let running: readonly RunningCall[] = [];
  let nextIndex = 0;
  let budget = limit;
  let configs: readonly Config[] = [object.initial * STATE_UNIT];
  for (const call of completedCalls(calls)) {
    for (
      let next = calls[nextIndex];
      next && next.from <= completionTime(call);
      next = calls[++nextIndex]
    )
      running = [...running, startCall(next, running, object)];
    if (running.length > MAX_RUNNING) return undefined;
    const { bit } = running.find((other) => other.call === call)!;
    const all = expandUntil(bit, configs, running, object, Math.min(limit, budget));
    if (all === undefined) return undefined;
    configs = all.filter((config) => isLinearized(config, bit)).map((config) => config - bit);
    if (configs.length === 0) return [call];
    budget += CONFIGURATIONS_PER_CALL - all.length;
    running = running.filter((other) => other.call !== call);
  }
  return [];
}

const isLinearized = (config: Config, bit: number): boolean => ((config % STATE_UNIT) & bit) !== 0;

/**
 * Linearizes more running calls until the call with `bit` has taken effect, and returns all configurations reached; undefined if there are
 * too many.
 */
function expandUntil(
  bit: number,
  configs: readonly Config[],
  running: readonly RunningCall[],
  object: MemoisedObject,
  limit: number,
): readonly Config[] | undefined {
  const all = new Set(configs);
  const pending = running.filter(({ response }) => response === undefined);
  /** Whether a call without a response has taken effect needlessly, because the state is the same without it. */
  const isRedundant = (config: Config) =>
    pending.some((other) => isLinearized(config, other.bit) && all.has(config - other.bit));
  // The loop also visits what it adds.
  for (const config of all) {
    if (isLinearized(config, bit)) continue;
    for (const next of successors(config, running, object)) if (!isRedundant(next)) all.add(next);
    if (all.size > limit) return undefined;
  }
  return [...all];
}

function startCall(
  call: TimedCall,
  running: readonly RunningCall[],
  object: MemoisedObject,
): RunningCall {
  let bit = 1;
  while (running.some((other) => other.bit === bit)) bit *= 2;
  const response = call.to === undefined ? undefined : object.responses.idOf(call.answer);
  return { call, operation: object.operationOf(call), response, bit };
}

/** The configurations after one more call. A call without a response that changes nothing is skipped. */
function* successors(
  config: Config,
  running: readonly RunningCall[],
  object: MemoisedObject,
): Iterable<Config> {
  const linearized = config % STATE_UNIT;
  const state = (config - linearized) / STATE_UNIT;
  for (const { operation, response, bit } of running) {
    if ((linearized & bit) !== 0) continue;
    const effect = object.effectOf(state, operation);
    const isValid =
      response === undefined ? effect?.state !== state : effect?.response === response;
    if (effect !== null && isValid) yield effect.state * STATE_UNIT + linearized + bit;
  }
}
