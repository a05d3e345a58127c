/** Delivery takes no time for some hops in a row. Each further hop takes a little, so that an endless exchange lets timers fire. */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Context } from './context.ts';
import type { Alarm, Arrival } from './step.ts';

const { max: FREE_HOPS, latency: LATENCY } = LIMITS.freeHops;

export class HopLatency {
  readonly #context: Context;
  #hops = 0;
  /** The segments from this one on belong to the next hop, which begins no earlier than `#hopDue`. */
  #nextHop = 0;
  #hopDue = 0;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Counts the hop of the next arrival. If that must wait, it returns the alarm that lets the time pass. */
  admit(arrival: Arrival | undefined): Alarm | undefined {
    if (arrival === undefined) this.#hops = 0;
    const segment = arrival?.end?.inbox[0];
    if (segment === undefined || segment.order < this.#nextHop) return undefined;
    if (this.#hops === FREE_HOPS) return this.#alarm(this.#hopDue);
    this.#hops++;
    return void this.#beginHop();
  }

  #alarm(due: number): Alarm {
    const { clock, journal, execution } = this.#context;
    execution.onLimit(LIMITS.freeHops);
    const origin = 'latency';
    const take = () => {
      clock.advanceTo(due);
      journal.noteTimer(undefined, `${LATENCY} ms pass`, { origin, owner: 'Node.js' });
      this.#beginHop();
    };
    return { tag: 'wait', due, round: { origin: () => origin }, take };
  }

  #beginHop(): void {
    const { sent, time } = this.#context.network;
    this.#nextHop = sent;
    this.#hopDue = time + LATENCY;
  }
}
