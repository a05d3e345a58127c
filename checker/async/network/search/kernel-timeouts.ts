/** The operating system repeats a dial or a write that gets no answer, and gives a connection up if those or a keep-alive get none. */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Execution } from '../../reexecution/execution.ts';
import type { Network, Unanswered } from '../sockets/network.ts';
import type { End } from '../sockets/tcp.ts';
import { durationText } from '../trace/duration.ts';
import type { Journal } from '../trace/journal.ts';
import type { Alarm, Step } from './step.ts';
import { QUIET } from './waits.ts';

const BACKED_OFF = { remark: 'TCP has backed off' };

export class KernelTimeouts {
  readonly #execution: Execution;
  readonly #network: Network;
  readonly #journal: Journal;
  /** When each kind of dial or write first timed out, by `kindOf`. */
  readonly #firstAt = new Map<string, number>();
  /** When the last keep-alive times out for which the end of the execution has waited. */
  #awaitedAt: number | undefined;

  constructor(execution: Execution, network: Network, journal: Journal) {
    this.#execution = execution;
    this.#network = network;
    this.#journal = journal;
  }

  /** A paused node learns of a timeout when it resumes. */
  get next(): Alarm | undefined {
    let first: Alarm | undefined;
    for (const near of this.#network.dialled)
      for (const end of [near, near.peer]) {
        if (end.timesOutAt < (first?.due ?? Infinity) && !this.#taskOf(end)?.isPaused)
          first = this.#alarm(end);
        if (end.resendsAt < (first?.due ?? Infinity)) first = this.#resending(end);
      }
    return first;
  }

  /**
   * The two extremes for the dials and writes that can resume: their next retransmission is due at once, or the last one has only just
   * failed. A saved schedule has the second only if it says so.
   */
  resendings(waits: readonly Unanswered[]): readonly Step[] {
    const take = () => {
      for (const { end, since } of waits) end.backOff(since);
      for (const { end } of new Map(waits.map((wait) => [kindOf(wait.end), wait])).values()) {
        const time = durationText(Math.min(end.resendsAt, end.timesOutAt) - this.#network.time);
        this.#journal.note(end.node, `resends nothing to ${end.peer.node} for ${time}`, BACKED_OFF);
      }
    };
    return [
      { tag: 'heal:resend:usual', isDefault: true, take() {} },
      { tag: 'heal:resend:late', take },
    ];
  }

  /** The ends whose dial or write waits for an answer. */
  get waiting(): readonly End[] {
    return this.#network.ends.filter((end) => end.isAlive && end.unansweredSince !== undefined);
  }

  /** When the last of the established connections times out; -Infinity if none will. */
  get lastOfConnections(): number {
    const times = this.#network.ends.flatMap((end) => (end.isEstablished ? end.timesOutAt : []));
    return Math.max(...times.filter(Number.isFinite));
  }

  /**
   * Extends a wait until the dials and writes that began in it have timed out, and their nodes have had time to react. Only the first of
   * each kind counts, because a node may try again forever.
   */
  extend(time: number): number {
    const quiet = Math.max(time, ...Array.from(this.#firstAt.values(), (at) => at + QUIET));
    const awaited = this.waiting.filter(
      (end) => Number(end.unansweredSince) <= quiet && !this.#firstAt.has(kindOf(end)),
    );
    return Math.max(quiet, ...awaited.map(({ timesOutAt }) => timesOutAt));
  }

  /**
   * The time until which the nodes must run on from the end, to react to a keep-alive that is bound to time out. Beside other timers, a
   * distant one would take too many steps.
   * @param nextAlarm when anything happens next
   */
  outlastKeepAlive(nextAlarm = Infinity): number {
    const { ends, time } = this.#network;
    const due = Math.min(...ends.flatMap((end) => (end.isWaiting ? [] : end.timesOutAt)));
    if (due < Infinity && due <= Math.max(nextAlarm, time + LIMITS.recovery.max))
      this.#awaitedAt = due;
    return this.#awaitedAt === undefined ? time : this.extend(this.#awaitedAt + QUIET);
  }

  #taskOf({ node }: End) {
    return this.#execution.tasks.find(({ name }) => name === node);
  }

  #resending(end: End): Alarm {
    const { resendsAt: due } = end;
    const { environment } = this.#execution;
    const take = () => {
      environment.time = Math.max(environment.time, due);
      end.resend();
    };
    return { tag: 'timer:resend', due, round: { origin: () => `resend: ${kindOf(end)}` }, take };
  }

  #alarm(end: End): Alarm {
    const { timesOutAt: due, unansweredSince: since, peer } = end;
    const { environment } = this.#execution;
    const task = this.#taskOf(end);
    const take = () => {
      environment.time = Math.max(environment.time, due);
      const what = end.isEstablished ? 'write' : 'dial';
      const reason =
        since === undefined
          ? 'answers no keep-alive'
          : `has not answered its ${what} for ${durationText(due - since)}`;
      this.#journal.note(end.node, `gets ETIMEDOUT, as ${peer.node} ${reason}`);
      if (since !== undefined && !this.#firstAt.has(kindOf(end)))
        this.#firstAt.set(kindOf(end), due);
      end.timeOut();
    };
    const origin = () => (end.isEstablished ? end.connection : kindOf(end));
    const tag = since === undefined ? 'keep-alive' : 'timeout';
    return { actor: task && { task, call: '' }, tag, due, round: { origin }, take };
  }
}

const kindOf = ({ node, peer, isEstablished }: End): string =>
  `${node} ${isEstablished ? 'writes to' : 'dials'} ${peer.node}`;
