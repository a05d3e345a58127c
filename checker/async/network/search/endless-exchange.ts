/**
 * Recognises an exchange that only repeats itself, such as a retry without a pause. Its hops then take longer, so that a long wait is cheap,
 * while every timer still fires. Messages are compared only with others of the same execution, so other ids or masks change nothing.
 */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import { stringifyJson } from '../../../language/values/canonical.ts';
import { ExecutionState } from '../../reexecution/search/execution-state.ts';
import type { End, Segment } from '../sockets/tcp.ts';
import { frameIn } from '../trace/wire-text.ts';
import type { Context } from './context.ts';

/** An exchange with more different events never counts as endless. */
const MAX_EVENTS = 100;

export class EndlessExchange {
  /** The hops since the last new event. */
  hops = 0;
  readonly #context: Context;
  /** The states of the nodes, and the segments, each with the lengths of the timers beside it. */
  readonly #events = new Set<string>();
  /** Those that have recurred since the last new one. */
  readonly #cycle = new Set<string>();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Notes the segment that arrives next, and returns the time that its hop may take. It is 0 unless the exchange is endless. */
  latencyOf({ node, peer }: End, { kind, bytes }: Segment): number {
    const { execution, loop, lull, network } = this.#context;
    const timers = loop.owners.flatMap(({ host }) => [...host.timers.pending()]);
    const own = new Set(
      timers.flatMap(([id, { wait }]) => (network.timerTexts.has(id) ? [] : wait)),
    );
    this.#note(String([lull.since, [...own].sort(), peer.node, node, kind, contentOf(bytes)]));
    if (this.hops > 0) this.#note(stringifyJson(new ExecutionState(execution, {}).serialise()));
    if (this.hops < LIMITS.equalHops.max || !this.#isInLongWait) return 0;
    const shortest = Math.min(...timers.map(([, { wait }]) => wait));
    // A whole cycle stays well within the shortest timeout, so that the latency causes no failure of its own.
    return Math.min(LIMITS.equalHops.latency, Math.floor(shortest / (2 * this.#cycle.size)));
  }

  /** The other waits are short enough, and a deadline must not be missed because of the latency. */
  get #isInLongWait(): boolean {
    const { execution, lull, network, phase, search } = this.#context;
    if (network.time < lull.since + (search.settings.deadline ?? 0)) return false;
    return (
      phase === 'recovery' ||
      execution.tasks.some((task) => !task.isDown && task.unfinishedCalls.length > 0)
    );
  }

  #note(event: string): void {
    if (this.#events.has(event)) return void this.#cycle.add(event);
    if (this.#events.size === MAX_EVENTS) this.#events.clear();
    this.#events.add(event);
    this.#cycle.clear();
    this.hops = 0;
  }
}

/** A write without the mask of a WebSocket frame, and without the date of an HTTP response. */
function contentOf(bytes: Buffer): string {
  const frame = frameIn(bytes);
  if (frame?.size === bytes.length) return `${bytes[0]} ${frame.payload.toString('latin1')}`;
  return bytes.toString('latin1').replace(/\r\nDate: .*/, '');
}
