/** Delivery takes no time for some hops in a row. Each further hop takes a little, so that an endless exchange lets timers fire. */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Context } from './context.ts';
import { EndlessExchange } from './endless-exchange.ts';
import type { Alarm, Arrival } from './step.ts';

const { max: FREE_HOPS, latency: LATENCY } = LIMITS.freeHops;

const SLOWED =
  'Holds took an exchange of equal messages to be endless, and slowed it down. If it would end by itself, expose its progress in a field.';

export class HopLatency {
  readonly #context: Context;
  readonly #exchange: EndlessExchange;
  #hops = 0;
  /** The segments from this one on belong to the next hop, whose latency counts from `#hopStart`. */
  #nextHop = 0;
  #hopStart = 0;

  constructor(context: Context) {
    this.#context = context;
    this.#exchange = new EndlessExchange(context);
  }

  /** Counts the hop of the next arrival. If that must wait, it returns the alarm that lets the time pass. */
  admit(arrival: Arrival | undefined): Alarm | undefined {
    if (arrival === undefined) this.#hops = this.#exchange.hops = 0;
    const segment = arrival?.end?.inbox[0];
    if (!arrival?.end || segment === undefined) return undefined;
    const isSlow = this.#hops === FREE_HOPS;
    const latency = isSlow ? this.#exchange.latencyOf(arrival.end, segment) : 0;
    if (segment.order < this.#nextHop) return undefined;
    if (isSlow) return this.#alarm(Math.max(latency, LATENCY));
    this.#hops++;
    return void this.#beginHop();
  }

  #alarm(latency: number): Alarm {
    const { clock, journal, execution } = this.#context;
    execution.onLimit(LIMITS.freeHops);
    if (latency > LATENCY) execution.onLimit(LIMITS.equalHops);
    const [origin, due] = ['latency', this.#hopStart + latency];
    const take = () => {
      clock.advanceTo(due);
      journal.noteTimer(undefined, `${latency} ms pass`, { origin, owner: 'Node.js' });
      if (latency > LATENCY && !journal.notes.includes(SLOWED)) journal.notes.push(SLOWED);
      this.#exchange.hops++;
      this.#beginHop();
    };
    return { tag: 'wait', due, round: { origin: () => origin }, take };
  }

  #beginHop(): void {
    const { sent, time } = this.#context.network;
    this.#nextHop = sent;
    this.#hopStart = time;
  }
}
