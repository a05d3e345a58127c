/** Holds arrivals back. A delay may end after each step of the node that waits, and must end once no more time may pass. */

import { awaitsRequests } from '../sockets/http-server.ts';
import type { Context } from './context.ts';
import { type Arrival, type Step, tagOf } from './step.ts';

interface Delay {
  /** It is `new` in the step that begins it, and `overtaken` if its node has taken a step since it could last have ended. */
  state: 'new' | 'held' | 'overtaken';
  /** Adds its duration to the trace. */
  readonly onEnd?: () => void;
}

export class Delays {
  /** The arrivals that are delayed, in the usual order. */
  held: readonly Arrival[] = [];
  readonly #context: Context;
  readonly #bySource = new Map<object, Delay>();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Call it at each point. @param stepped the node that has just taken a step, unless that was a repetition */
  update(arrivals: readonly Arrival[], stepped: string | undefined): void {
    this.held = arrivals.filter(({ source }) => this.#bySource.has(source));
    for (const [source, delay] of this.#bySource) {
      const arrival = this.held.find((one) => one.source === source);
      if (arrival === undefined) this.#bySource.delete(source);
      else if (delay.state === 'new') delay.state = 'held';
      else if (stepped !== undefined && (arrival.node ?? stepped) === stepped)
        delay.state = 'overtaken';
    }
  }

  /** Call it when the execution leaves a point at which the delays could end. */
  noteOffered(): void {
    for (const delay of this.#bySource.values()) delay.state = 'held';
  }

  get overtaken(): readonly Arrival[] {
    return this.held.filter(({ source }) => this.#bySource.get(source)?.state === 'overtaken');
  }

  /** A delay ends before a timeout of Node.js itself would give the connection up. Otherwise any plain `fetch` could fail. */
  get latestRelease(): number {
    const ends = this.held.flatMap(({ end }) => (end ? [end, end.peer] : []));
    return Math.min(...ends.map(({ givesUpAt }) => givesUpAt)) - 1;
  }

  /** The steps that delay an arrival, or the response to a call. */
  beginnings({ source, end, steps, delayText }: Arrival): readonly Step[] {
    const { execution, journal } = this.#context;
    const { actor, label = '' } = steps()[0] ?? {};
    const take = () => {
      const onEnd = journal.noteDelay(actor?.task.name, delayText());
      this.#bySource.set(source, { state: 'new', onEnd });
    };
    const lateResponses = execution.fakeSteps
      .enabled()
      .filter((step) => step.actor === source && step.kind === 'deferral')
      .map((step) => ({
        ...step,
        take: () => {
          this.#bySource.set(source, { state: 'new' });
          return step.take();
        },
      }));
    return [{ actor, tag: end ? tagOf('delay', end) : 'delay', label, take }, ...lateResponses];
  }

  /** The step in which a client is connected, while the server's handler is delayed. For HTTP, that equals delaying the request. */
  lateAccepts(arrival: Arrival): readonly Step[] {
    const { network } = this.#context;
    const { end } = arrival;
    if (end === undefined || !network.awaitsHandshake(end)) return [];
    const task = this.#context.taskAt(end.node);
    const server = network.listenerOf(end, task)?.server;
    if (server === undefined || task.isPaused || awaitsRequests(server)) return [];
    const delayText = () => `has not accepted the connection from ${end.peer.node} yet`;
    return this.beginnings({ ...arrival, delayText }).map((delay) => ({
      ...delay,
      tag: tagOf('backlog', end),
      take: () => {
        delay.take();
        network.shakeHands(end, task);
      },
    }));
  }

  /** The steps in which a delayed arrival happens after all. */
  releases({ source, steps }: Arrival): readonly Step[] {
    return steps().map((step) => ({
      ...step,
      take: () => {
        this.#bySource.get(source)?.onEnd?.();
        this.#bySource.delete(source);
        this.#context.disturb();
        this.#context.journal.beginRound();
        return step.take();
      },
    }));
  }
}
