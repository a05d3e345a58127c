/**
 * Lets the next request wait for one of the moments in `tasks/moments.ts`. The listed step waits for the limit, and the request may also
 * begin at any timer on the way. Its variants wait for a time that `reexecution/search/wait-survey.ts` has found.
 */

import { START } from '../../../language/sources/sources.ts';
import { LIMITS } from '../../../language/spec/async-limits.ts';
import { type NetworkHooks, WAIT_FOR_LIMIT } from '../../reexecution/network-hooks.ts';
import { endOfMonthAfter } from '../../tasks/moments.ts';
import { HOUR } from '../../tasks/time.ts';
import { dateText } from '../../tasks/wait-text.ts';
import type { Context } from './context.ts';
import type { Step } from './step.ts';
import { QUIET } from './waits.ts';

/** A `probe` skips most of its time, so its timers are late. That cannot happen, but is cheap beside heartbeats. */
type LateKind = 'limit' | 'at' | 'on' | 'probe';

function waitNamed(key: string): { kind?: LateKind | undefined; time: number } {
  const [, word, time] = /^wait:(\w+)-([\d.]+)$/.exec(key) ?? [];
  return {
    kind: (['at', 'on', 'probe'] as const).find((kind) => kind === word),
    time: Number(time),
  };
}

export class LateRequests {
  readonly #context: Context;
  #wait: { readonly kind: LateKind; readonly time: number } | undefined;
  /** The length of the log when the request of a probe began. */
  #probeLine: number | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  get isWaiting(): boolean {
    return this.#wait !== undefined;
  }

  /** Whether nothing may happen before the end of the wait. The wait for the limit has those alternatives. */
  get isUndisturbed(): boolean {
    return this.#wait !== undefined && this.#wait.kind !== 'limit';
  }

  /** When the next request begins; undefined if it is not late. */
  get end(): number | undefined {
    if (this.#wait === undefined) return undefined;
    const { lull } = this.#context;
    // The search has estimated the steps of a variant, and that may have been too low.
    const allowed = this.isUndisturbed ? 2 * LIMITS.lateRequest.steps : LIMITS.delay.steps;
    return Math.min(this.#wait.time, lull.steps < allowed ? Infinity : lull.since + QUIET);
  }

  get isProbing(): boolean {
    return this.#probeLine !== undefined;
  }

  get traffic(): NetworkHooks['traffic'] {
    const { lines, entries } = this.#context.journal;
    const first = this.#probeLine ?? 0;
    const caused = lines.slice(first);
    const sent = caused.flatMap((_, index) => entries.get(first + index)?.sent ?? []);
    return {
      calls: String([caused.length, sent.map(({ kind, from, to }) => [kind, from, to])]),
      data: [...caused, ...sent].map(({ text }) => text),
    };
  }

  /** Call it when a request begins. */
  noteRequest(): void {
    const { journal, network } = this.#context;
    if (this.#wait?.kind === 'probe') this.#probeLine = journal.length;
    if (this.#wait?.kind === 'on')
      journal.notes.push(`The late request begins on ${dateText(START + network.time)}.`);
    this.#wait = undefined;
  }

  /** The step that makes the next request late, if the code could notice. @param actors the requests that could be next */
  steps(actors: readonly string[]): readonly Step[] {
    const { execution, clock, lull, network } = this.#context;
    const { hasReadDate } = execution.environment;
    if (this.isWaiting || lull.waits === 'short' || !(hasReadDate || clock.next)) return [];
    const now = network.time;
    const last = endOfMonthAfter(now, START);
    const site = { actors, now, last, key: String([now, actors]) };
    const variantNamed = (key: string) => {
      // Saved schedules may have this name for a wait of an hour.
      if (key === 'wait:long') return this.#waitFor('limit', now + HOUR);
      const { kind, time } = waitNamed(key);
      return kind && this.#waitFor(kind, time);
    };
    return [{ tag: WAIT_FOR_LIMIT, site, variantNamed, take: this.#waitFor('limit', last) }];
  }

  /** Gives the first step variants in which the nodes start at another date. No heartbeat has begun then, so any date is in reach. */
  withDates(first: Step): Step {
    const { clock, lull, journal } = this.#context;
    const level = { deviations: 1, waits: 'short' } as const;
    const site = { actors: [], now: 0, last: endOfMonthAfter(0, START), key: '', level };
    const variantNamed = (key: string) => {
      const { kind, time } = waitNamed(key);
      if (kind !== 'on') return undefined;
      return () => {
        journal.notes.push(`The nodes start on ${dateText(START + time)}.`);
        clock.advanceTo(time);
        lull.restart();
        this.#context.hasOtherDate = true;
        return first.take();
      };
    };
    // The timer of a fake would be overdue.
    return clock.next ? first : { ...first, site, variantNamed };
  }

  #waitFor(kind: LateKind, time: number): () => void {
    return () => {
      this.#wait = { kind, time };
      // The heartbeats get the usual time to recover from the jump.
      if (kind === 'probe') this.#context.clock.advanceTo(time - LIMITS.idle.least);
    };
  }
}
