/**
 * Computes how one tick of time affects a single process: its timers, its clock and, on a synchronous network, its inbox. The result is
 * cached for each process state, because the search needs it for every process in every state.
 */

import type { Environment } from '../../../../language/spec/faults.ts';
import { Rising } from '../../../../language/values/rising.ts';
import { afterTicks } from '../../../semantics/fault-transitions.ts';
import type { ProcessStates } from './process-states.ts';
import type { ProtocolValues } from './protocol-values.ts';

/** The effect of a tick on one process state (local state and inbox), and whether it lets time pass. */
export interface Tick {
  /** The process state after a tick, and after a late tick, which does not wait for messages. */
  readonly after: number;
  readonly afterLate: number;
  /** Whether a tick changes anything: a timer is still running, or the process has an exact clock. */
  readonly passes: boolean;
  /** Whether a timer is due and the process is up. */
  readonly isUrgent: boolean;
  /** The senders of the pending messages, as a bit mask, if the process is up. */
  readonly senders: number;
  /** Like `senders`, for a paused process on a synchronous network. */
  readonly waiting: number;
  /** If the clock ticks independently, its reading and the process state after it ticks. */
  readonly clock: { readonly reading: number; readonly after: number } | undefined;
}

export class Ticks {
  readonly #values: ProtocolValues;
  readonly #processStates: readonly ProcessStates[];
  readonly #isSynchronous: boolean;
  /** With drift, readable clocks tick independently. */
  readonly #hasDrift: boolean;
  /** Indexed by process and process state. */
  readonly #known: readonly Tick[][];

  constructor(
    values: ProtocolValues,
    processStates: readonly ProcessStates[],
    { synchronous, drift }: Environment,
  ) {
    this.#values = values;
    this.#processStates = processStates;
    this.#isSynchronous = synchronous;
    this.#hasDrift = drift > 0;
    this.#known = processStates.map(() => []);
  }

  of(process: number, stateId: number): Tick {
    const known = this.#known[process]!;
    known[stateId] ??= this.#compute(this.#processStates[process]!, stateId);
    return known[stateId];
  }

  #compute(processStates: ProcessStates, stateId: number): Tick {
    const values = this.#values;
    const local = processStates.localOf(stateId);
    const inbox = processStates.inboxOf(stateId);
    const condition = values.conditionOf(local);
    const left = Object.values(condition.timers);
    const { clock } = condition;
    const exact = this.#hasDrift ? undefined : clock;
    const passes = exact !== undefined || left.some((ticks) => ticks > 0);
    const next = passes
      ? values.withCondition(local, {
          ...condition,
          timers: afterTicks(condition.timers, 1),
          clock: exact?.next ?? clock,
        })
      : local;
    const isUp = condition.is === 'up';
    const senders = values.inboxes
      .envelopesOf(inbox)
      .reduce((bits, envelope) => bits | (1 << values.senderOf(envelope)), 0);
    const isWaiting = this.#isSynchronous && condition.is === 'paused';
    const isEmptied = this.#isSynchronous && !isWaiting;
    const after = processStates.idOf(next, isEmptied ? values.inboxes.empty : inbox);
    return {
      after,
      afterLate: isEmptied && isUp ? processStates.idOf(next, inbox) : after,
      passes,
      isUrgent: isUp && left.includes(0),
      senders: isUp ? senders : 0,
      waiting: isWaiting ? senders : 0,
      clock: this.#clockOf(processStates, local, inbox),
    };
  }

  #clockOf(processStates: ProcessStates, local: number, inbox: number): Tick['clock'] {
    const condition = this.#values.conditionOf(local);
    const { clock } = condition;
    if (!this.#hasDrift || clock === undefined) return undefined;
    const after = this.#values.withCondition(local, { ...condition, clock: clock.next });
    return { reading: Rising.numberOf(clock), after: processStates.idOf(after, inbox) };
  }
}
