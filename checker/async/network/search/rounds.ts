/**
 * Recognises idle, periodic traffic, in which the search offers no choices. A round is a timer with all the traffic that it causes. It is a
 * repetition if an earlier round changed nothing that properties can see, and its timer was started by the same calls and sent as much.
 */

import { stringifyJson } from '../../../language/values/canonical.ts';
import type { Execution } from '../../reexecution/execution.ts';
import { ExecutionState } from '../../reexecution/search/execution-state.ts';
import type { Network } from '../sockets/network.ts';
import type { Ledger } from './ledger.ts';
import type { TimerRound } from './step.ts';

export class TimerRounds {
  /** Whether the present round, or else the last one, is no repetition. */
  isNew = true;
  /** Whether the round that has just ended has changed a field. */
  hasChanged = false;
  /** False during the set-up, and once no choice depends on the rounds. */
  isTracking = false;
  readonly #execution: Execution;
  readonly #network: Network;
  readonly #ledger: Ledger;
  /** The keys of the idle rounds, each with whether it has opened a connection. */
  readonly #idle = new Map<string, boolean>();
  /** The keys of the timers of the present round. */
  #keys: string[] = [];
  /** The timer that has just fired, with the count of segments before it. */
  #fired: { readonly round: TimerRound; readonly sent: number } | undefined;
  /** What properties could see, and the last connection, at the end of the last new round. */
  #before: { readonly state: string; readonly connection: unknown } | undefined;

  constructor(execution: Execution, network: Network, ledger: Ledger) {
    this.#execution = execution;
    this.#network = network;
    this.#ledger = ledger;
  }

  /** Begins a round that no timer has caused. An attempt to connect may succeed now, so it counts as new. */
  reset(): void {
    // Until the first fault or deviation, each heartbeat counts as new after a request, whose data it may carry.
    const isDisturbed = this.#ledger.has('fault') || this.#ledger.has('deviation');
    for (const [key, hasDialled] of this.#idle)
      if (hasDialled || !isDisturbed) this.#idle.delete(key);
    this.#keys = [];
    this.#before = undefined;
    this.isNew = true;
  }

  stopTracking(): void {
    this.isTracking = false;
    this.#fired = undefined;
    this.isNew = true;
  }

  begin(round: TimerRound): void {
    if (this.isTracking) this.#fired = { round, sent: this.#network.sent };
  }

  /** Call it after each step. */
  update(): void {
    this.hasChanged = false;
    if (this.#fired === undefined) return;
    const { round, sent } = this.#fired;
    const key = `${this.#network.sent - sent} ${round.origin()}`;
    const isNew = round.isAwaited === true || !this.#idle.has(key);
    this.isNew = isNew || (this.isNew && this.#keys.length > 0);
    this.#keys.push(key);
    this.#fired = undefined;
  }

  /** Call it when nothing is in flight. */
  end(): void {
    const keys = this.#keys.splice(0);
    const before = this.#before;
    if (!this.isTracking || (before && (keys.length === 0 || !this.isNew))) return;
    const state = stringifyJson(new ExecutionState(this.#execution, {}).serialise());
    const connection = this.#network.dialled.at(-1);
    this.hasChanged = before !== undefined && state !== before.state;
    if (state !== before?.state) this.reset();
    else for (const key of keys) this.#idle.set(key, connection !== before.connection);
    this.#before = { state, connection };
  }
}
