/**
 * Just-in-time linearization (Lowe, "Testing for Linearizability", 2017): one pass over a recorded history that keeps only the current
 * configurations, so that a long history costs time but no memory.
 */

import { getOrCreate } from '../../language/collections.ts';
import type { MemoisedObject } from '../../language/linearizability/memoised-object.ts';
import type { TimedCall } from '../../language/linearizability/sequential-object.ts';
import { completedCalls, completionTime } from './timeline.ts';

/** The limit on concurrent calls with a response. One bit for each, together with the state of the object, must fit in an exact number. */
const MAX_RUNNING = 30;
const STATE_UNIT = 2 ** MAX_RUNNING;

/** A running call that will get a response, and the bit that represents it. */
interface RunningCall {
  readonly call: TimedCall;
  readonly operation: number;
  readonly response: number;
  readonly bit: number;
}

/** A call that never gets a response. It may take effect at any later time, so a history with faults accumulates many. */
interface PendingCall {
  readonly operation: number;
  readonly bit: bigint;
}

interface OpenCalls {
  running: readonly RunningCall[];
  readonly pending: PendingCall[];
}

interface Config {
  readonly state: number;
  /** The running calls that have taken effect, as a bit set. */
  readonly linearized: number;
  /** The pending calls that have taken effect, as a bit set. */
  readonly used: bigint;
  /** The state before the last call, if that was a pending one. */
  readonly before?: number;
}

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
  const open: OpenCalls = { running: [], pending: [] };
  let nextIndex = 0;
  let budget = limit;
  let configs: readonly Config[] = [{ state: object.initial, linearized: 0, used: 0n }];
  for (const call of completedCalls(calls)) {
    for (
      let next = calls[nextIndex];
      next && next.from <= completionTime(call);
      next = calls[++nextIndex]
    )
      startCall(next, open, object);
    if (open.running.length > MAX_RUNNING) return undefined;
    const { bit } = open.running.find((other) => other.call === call)!;
    const all = expandUntil(bit, configs, open, object, Math.min(limit, budget));
    if (all === undefined) return undefined;
    configs = all.configs
      .filter((config) => (config.linearized & bit) !== 0 && !all.isRedundant(config))
      .map(({ state, linearized, used }) => ({ state, linearized: linearized - bit, used }));
    if (configs.length === 0) return [call];
    budget += CONFIGURATIONS_PER_CALL - all.configs.length;
    open.running = open.running.filter((other) => other.call !== call);
  }
  return [];
}

class ConfigSet {
  readonly configs: Config[] = [];
  readonly #keysByUsed = new Map<bigint, Set<number>>();

  add(config: Config): void {
    if (this.#has(config, config.used) || this.isRedundant(config)) return;
    getOrCreate(this.#keysByUsed, config.used, () => new Set<number>()).add(keyOf(config));
    this.configs.push(config);
  }

  /** Whether a pending call has taken effect needlessly, because the state is the same without it. */
  isRedundant(config: Config): boolean {
    for (let rest = config.used; rest !== 0n; rest &= rest - 1n)
      if (this.#has(config, config.used - (rest & -rest))) return true;
    return false;
  }

  #has(config: Config, used: bigint): boolean {
    return this.#keysByUsed.get(used)?.has(keyOf(config)) === true;
  }
}

const keyOf = ({ state, linearized }: Config): number => state * STATE_UNIT + linearized;

/**
 * Linearizes more calls until the running call with `bit` has taken effect, and returns all configurations reached; undefined if there are
 * too many.
 */
function expandUntil(
  bit: number,
  configs: readonly Config[],
  open: OpenCalls,
  object: MemoisedObject,
  limit: number,
): ConfigSet | undefined {
  const all = new ConfigSet();
  for (const config of configs) all.add(config);
  // The loop also visits what it adds.
  for (const config of all.configs) {
    if ((config.linearized & bit) === 0) addSuccessors(config, open, object, all);
    if (all.configs.length > limit) return undefined;
  }
  return all;
}

function startCall(call: TimedCall, open: OpenCalls, object: MemoisedObject): void {
  const { running, pending } = open;
  const operation = object.operationOf(call);
  if (call.to === undefined) {
    pending.push({ operation, bit: 1n << BigInt(pending.length) });
    return;
  }
  let bit = 1;
  while (running.some((other) => other.bit === bit)) bit *= 2;
  open.running = [
    ...running,
    { call, operation, response: object.responses.idOf(call.answer), bit },
  ];
}

/** Adds the configurations after one more call. A pending call is skipped if it changes nothing, or only overwrites another one. */
function addSuccessors(
  { state, linearized, used, before }: Config,
  { running, pending }: OpenCalls,
  object: MemoisedObject,
  all: ConfigSet,
): void {
  for (const { operation, response, bit } of running) {
    if ((linearized & bit) !== 0) continue;
    const effect = object.effectOf(state, operation);
    if (effect?.response === response)
      all.add({ state: effect.state, linearized: linearized + bit, used });
  }
  for (const { operation, bit } of pending) {
    if ((used & bit) !== 0n) continue;
    const next = object.effectOf(state, operation)?.state ?? state;
    const overwrites = before !== undefined && object.effectOf(before, operation)?.state === next;
    if (next !== state && !overwrites)
      all.add({ state: next, linearized, used: used | bit, before: state });
  }
}
