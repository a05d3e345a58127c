/**
 * Decides whether a failed `atEnd` is final. The nodes run on, and the property is evaluated again. Without a deadline, only a failure
 * that remains is a violation. With one, the report says when the property would have held.
 */

import { getOrCreate } from '../../../language/collections.ts';
import { NO_HANG } from '../../../language/model/built-in-properties.ts';
import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Verdict } from '../../reexecution/network-hooks.ts';
import { durationText } from '../trace/duration.ts';
import type { Context } from './context.ts';
import type { UsualOrder } from './usual-order.ts';
import { QUIET } from './waits.ts';

/** The least time between two evaluations. */
const INTERVAL = 1000;

interface Evaluation {
  readonly verdicts: readonly Verdict[];
  /** The length of the log. */
  readonly lines: number;
}

export class Recovery {
  readonly #context: Context;
  readonly #order: UsualOrder;
  /** The first evaluation, if a property has failed in it. */
  #first: Evaluation | undefined;
  #limit = 0;
  /** When each of those properties first held. */
  readonly #heldAt = new Map<string, number>();

  constructor(context: Context, order: UsualOrder) {
    this.#context = context;
    this.#order = order;
  }

  /** Returns undefined if the nodes run on. */
  conclude<V extends Verdict>(verdicts: readonly V[]): readonly V[] | undefined {
    const { search, network, journal, lull } = this.#context;
    const hasDeadline = search.settings.deadline !== undefined;
    const isFailing = verdicts.some(({ name }) => search.endProperties.includes(name));
    if (this.#first === undefined) {
      if (!isFailing || (hasDeadline && !journal.isEnabled))
        return verdicts.map((verdict) =>
          verdict.name === NO_HANG ? this.#explain(verdict) : verdict,
        );
      this.#first = { verdicts, lines: journal.length };
      // After short waits, the search repeats a failure with full ones.
      this.#limit = network.time + (lull.waits === 'short' ? QUIET : LIMITS.recovery.max);
    }
    for (const { name } of this.#first.verdicts)
      if (!named(verdicts, name)) getOrCreate(this.#heldAt, name, () => network.time);
    if (isFailing && this.#runOn()) return undefined;
    if (isFailing || hasDeadline)
      return this.#final(verdicts, this.#first).map((verdict) => this.#explain(verdict));
    if (lull.waits !== 'short')
      search.longestRecovery = Math.max(search.longestRecovery, network.time - lull.since);
    return verdicts;
  }

  /** The trace ends at the first evaluation, unless something new has gone wrong since. */
  #final<V extends Verdict>(last: readonly V[], { verdicts, lines }: Evaluation): readonly V[] {
    const { search, journal } = this.#context;
    const hasDeadline = search.settings.deadline !== undefined;
    if (!hasDeadline && last.some(({ name }) => !named(verdicts, name))) return last;
    journal.cutAt(lines);
    // One caller gives all verdicts, so they have one type.
    return (verdicts as readonly V[]).filter(({ name }) => hasDeadline || named(last, name));
  }

  #runOn(): boolean {
    const { network, clock } = this.#context;
    this.#limit = Math.max(this.#limit, clock.timeouts.lastOfConnections + LIMITS.recovery.max);
    if (network.time >= this.#limit) return false;
    const isBusy = network.ends.some(({ inbox, isBlocked }) => inbox.length > 0 && !isBlocked);
    const next = Math.max(isBusy ? 0 : (clock.next?.due ?? Infinity), network.time + INTERVAL);
    this.#order.runUntil(Math.min(next, this.#limit));
    return true;
  }

  #explain<V extends Verdict>(verdict: V): V {
    const { search, network, lull } = this.#context;
    const { deadline } = search.settings;
    if (![NO_HANG, ...search.endProperties].includes(verdict.name)) return verdict;
    const after = (time: number) => durationText(time - lull.since);
    const heldAt = this.#heldAt.get(verdict.name);
    const note =
      deadline !== undefined && heldAt !== undefined
        ? `It holds ${after(heldAt)} after the last request, delay or fault, but settle allows ${durationText(deadline)}.`
        : `It still fails ${after(network.time)} after the last request, delay or fault.`;
    return { ...verdict, reason: `${verdict.reason}\n${note}` };
  }
}

const named = (verdicts: readonly Verdict[], name: string): boolean =>
  verdicts.some((verdict) => verdict.name === name);
