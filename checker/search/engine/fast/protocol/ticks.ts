import type { Environment } from '../../../../language/spec/faults.ts';
import { Rising } from '../../../../language/values/rising.ts';
import { afterTicks } from '../../../semantics/fault-transitions.ts';
import type { ProcessStates } from './process-states.ts';
import type { ProtocolValues } from './protocol-values.ts';

/** The effect of a tick on a process in one of its states, and what must happen before time can pass. */
export interface Tick {
  /** The process state afterwards; and after a tick that did not wait for messages. */
  readonly after: number;
  readonly afterLate: number;
  /** Whether a timer is running and not due, or an exact clock can be read. */
  readonly passes: boolean;
  /** Whether a timer is due and the process is up. */
  readonly isUrgent: boolean;
  /** The senders of the waiting messages as bits, if the process is up. */
  readonly senders: number;
  /** The same if the messages wait for a paused process in a synchronous network. */
  readonly waiting: number;
  /** A clock that ticks on its own: what it shows, and the process state after a tick of it alone. */
  readonly clock: { readonly shown: number; readonly after: number } | undefined;
}

/** The ticks of all processes, each found out once. */
export class Ticks {
  readonly #values: ProtocolValues;
  readonly #processStates: readonly ProcessStates[];
  /** Whether messages that cannot be delivered within a tick are discarded. */
  readonly #isSynchronous: boolean;
  /** Whether clocks that can be read tick one by one. */
  readonly #hasDrift: boolean;
  /** By process and process state. */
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
    known[stateId] ??= this.#find(this.#processStates[process]!, stateId);
    return known[stateId];
  }

  #find(processStates: ProcessStates, stateId: number): Tick {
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
    return { shown: Rising.numberOf(clock), after: processStates.idOf(after, inbox) };
  }
}
