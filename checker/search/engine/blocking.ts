/**
 * Finds the parts of a protocol that the bound on messages in flight switches off. A broadcast to four peers never fits under a limit of
 * two, so a search can be complete and still test nothing. Both engines report their steps here.
 */

import { groupBy, minBy } from '../../language/collections.ts';
import type { Message } from '../../language/model/effects.ts';
import { inFlightBoundIndex } from '../../language/property/bound.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { sortedBy } from '../../language/values/sort-by-key.ts';

/** A step that changes a local state or sends a message, and that no bound on a single process prunes. */
export interface Occurrence {
  readonly role: string;
  /** The name under which the step is counted. */
  readonly action: string;
  readonly sent: readonly Message[];
  /** The lowest limit on the messages in flight that would allow it, or 0 if the present limit does. */
  readonly needed: number;
}

/** The steps and the messages that the bound on messages in flight pruned wherever they occurred. */
export interface Blocking {
  readonly bound: string;
  readonly limit: number;
  /** The lowest limit with which each of them is known to fit. */
  readonly needed: number;
  /** `message` is present if the step itself can happen, but no step can send that kind of message. */
  readonly steps: readonly {
    readonly role: string;
    readonly action: string;
    readonly message?: string;
  }[];
}

/** Keeps, for each function of a role and each kind of message that it sends, the lowest limit that an occurrence needs. */
export class NeededLimits {
  readonly #entries = new Map<string, Blocking['steps'][number] & { needed: number }>();

  add({ role, action, sent, needed }: Occurrence): void {
    for (const message of new Set([undefined, ...sent.map(({ kind }) => kind)])) {
      const key = `${role}\n${action}\n${message ?? ''}`;
      if (needed < (this.#entries.get(key)?.needed ?? Infinity))
        this.#entries.set(key, { role, action, ...(message && { message }), needed });
    }
  }

  /** Occurrences from which another thread can compute the same limits. */
  get occurrences(): readonly Occurrence[] {
    return Array.from(this.#entries.values(), ({ message: kind, ...step }) => ({
      ...step,
      sent: kind === undefined ? [] : [{ kind }],
    }));
  }

  /** Returns undefined if nothing is blocked. The search must be complete. */
  blockingOf({ bounds }: Configuration): Blocking | undefined {
    const bound = bounds[inFlightBoundIndex(bounds)];
    const all = sortedBy(([key]) => key, [...this.#entries]).map(([, entry]) => entry);
    const cheapest = groupBy(all, ({ role, action, message }) => message ?? `${role}\n${action}`);
    const blocked = Array.from(
      cheapest.values(),
      (group) => minBy(group, ({ needed }) => needed)!,
    ).filter(({ needed }) => needed > 0);
    if (bound === undefined || blocked.length === 0) return undefined;
    const whole = blocked.filter(({ message }) => message === undefined);
    const partial = blocked.filter(
      ({ role, action }) => !whole.some((step) => step.role === role && step.action === action),
    );
    return {
      bound: bound.name,
      limit: bound.limit,
      needed: Math.max(...blocked.map(({ needed }) => needed)),
      steps: [...whole, ...partial].map(({ needed: _, ...step }) => step),
    };
  }
}
