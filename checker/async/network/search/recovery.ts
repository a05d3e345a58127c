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

/** The least time between two evaluations. */
const INTERVAL = 1000;

interface Evaluation {
  readonly verdicts: readonly Verdict[];
  /** The length of the log. */
  readonly lines: number;
  readonly time: number;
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
    const { search, network, lull } = this.#context;
    if (this.#first === undefined) return this.#concludeFirst(verdicts);
    const isFailing = this.#isFailing(verdicts);
    for (const { name } of this.#first.verdicts)
      if (!named(verdicts, name)) getOrCreate(this.#heldAt, name, () => network.time);
    if (isFailing && this.#runOn()) return undefined;
    if (isFailing || search.settings.deadline !== undefined)
      return this.#final(verdicts, this.#first);
    search.longestRecovery = Math.max(search.longestRecovery, lull.waited);
    return verdicts;
  }

  #isFailing(verdicts: readonly Verdict[]): boolean {
    return verdicts.some(({ name }) => this.#context.search.endProperties.includes(name));
  }

  /** A failure after a short wait does not count until a full one would have ended. */
  #concludeFirst<V extends Verdict>(verdicts: readonly V[]): readonly V[] | undefined {
    const { search, network, journal, lull, execution } = this.#context;
    const { isWarmUp, repeats } = execution.environment.mode;
    const isFinal = isWarmUp || (search.settings.deadline !== undefined && !journal.isEnabled);
    if (isFinal || !this.#isFailing(verdicts))
      return verdicts.map((one) => (one.name === NO_HANG ? this.#explain(one) : one));
    const { fullySettledAt } = this.#order;
    if (lull.waits === 'short' && network.time < fullySettledAt)
      return void this.#order.runUntil(fullySettledAt);
    const repeated = verdicts.find(({ name }) => name === repeats?.name);
    if (repeated && repeats?.lasting?.since === network.time)
      return [withNote(repeated, repeats.lasting.note)];
    this.#first = { verdicts, lines: journal.length, time: network.time };
    this.#limit = network.time + LIMITS.recovery.max;
    if (lull.isBusy) this.#announce(verdicts);
    return this.conclude(verdicts);
  }

  #announce(verdicts: readonly Verdict[]): void {
    const { search, execution } = this.#context;
    for (const { name, reason } of verdicts)
      if (search.endProperties.includes(name))
        execution.environment.mode.onSuspicion?.(
          name,
          `"${name}" may be violated. The nodes get ten minutes to recover. ${reason.split('\n')[0]}`,
        );
  }

  /** The trace ends at the first evaluation, unless something new has gone wrong since. */
  #final<V extends Verdict>(
    last: readonly V[],
    { verdicts, lines, time }: Evaluation,
  ): readonly V[] {
    const { search, journal } = this.#context;
    const hasDeadline = search.settings.deadline !== undefined;
    if (!hasDeadline && last.some(({ name }) => !named(verdicts, name)))
      return last.map((verdict) => this.#explain(verdict));
    journal.cutAt(lines);
    // One caller gives all verdicts, so they have one type.
    return (verdicts as readonly V[])
      .filter(({ name }) => hasDeadline || named(last, name))
      .map((verdict) => ({
        ...this.#explain(verdict),
        lasting: { since: time, note: this.#noteOn(verdict) },
      }));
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

  #explain = <V extends Verdict>(verdict: V): V => withNote(verdict, this.#noteOn(verdict));

  #noteOn({ name }: Verdict): string | undefined {
    const { search, network, lull } = this.#context;
    const { deadline } = search.settings;
    if (![NO_HANG, ...search.endProperties].includes(name)) return undefined;
    const after = (time: number) => durationText(time - lull.since);
    const heldAt = this.#heldAt.get(name);
    return deadline !== undefined && heldAt !== undefined
      ? `It holds ${after(heldAt)} after the last request, delay or fault, but settle allows ${durationText(deadline)}.`
      : `It still fails ${after(network.time)} after the last request, delay or fault.`;
  }
}

const withNote = <V extends Verdict>(verdict: V, note: string | undefined): V =>
  note ? { ...verdict, reason: `${verdict.reason}\n${note}` } : verdict;

const named = (verdicts: readonly Verdict[], name: string): boolean =>
  verdicts.some((verdict) => verdict.name === name);
