/** The operating system gives a connection up, because a dial, a write or a keep-alive gets no answer. */

import type { Execution } from '../../reexecution/execution.ts';
import type { Network } from '../sockets/network.ts';
import type { End } from '../sockets/tcp.ts';
import { durationText } from '../trace/duration.ts';
import type { Journal } from '../trace/journal.ts';
import type { Alarm } from './step.ts';
import { QUIET } from './waits.ts';

export class KernelTimeouts {
  readonly #execution: Execution;
  readonly #network: Network;
  readonly #journal: Journal;
  /** When each kind of dial or write first timed out, by `kindOf`. */
  readonly #firstAt = new Map<string, number>();

  constructor(execution: Execution, network: Network, journal: Journal) {
    this.#execution = execution;
    this.#network = network;
    this.#journal = journal;
  }

  /** A paused node learns of a timeout when it resumes. */
  get next(): Alarm | undefined {
    let first: End | undefined;
    for (const near of this.#network.dialled)
      for (const end of near.isCut || near.isUnreachable ? [near, near.peer] : [])
        if (end.timesOutAt < (first?.timesOutAt ?? Infinity) && !this.#taskOf(end)?.isPaused)
          first = end;
    return first && this.#alarm(first);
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

  #taskOf({ node }: End) {
    return this.#execution.tasks.find(({ name }) => name === node);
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
