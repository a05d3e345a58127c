import type { Rising } from '../../../../language/values/rising.ts';
import type { Timers } from '../../../semantics/protocol-state.ts';

/** The state of a process besides its local state. */
export interface Condition {
  readonly is: 'up' | 'paused' | 'down' | 'byzantine';
  /** The running timers, with the ticks that are left. */
  readonly timers: Timers;
  /** The deviation of the clock from true time, in ticks. */
  readonly ahead: number;
  /** What the clock shows, if the process can read it. */
  readonly clock?: Rising | undefined;
}

/** The condition of a process at the start, but for its initial timers. */
export const UP: Condition = { is: 'up', timers: Object.freeze({}), ahead: 0 };

/** Interns conditions. */
export class Conditions {
  readonly #conditions: Condition[] = [];
  readonly #ids = new Map<string, number>();
  /** Ids by identity: most steps keep the condition, and need no text. */
  readonly #idsByIdentity = new Map<Condition, number>();

  idOf(condition: Condition): number {
    return this.#idsByIdentity.get(condition) ?? this.#idByText(condition);
  }

  of(id: number): Condition {
    return this.#conditions[id]!;
  }

  #idByText({ is, timers, ahead, clock }: Condition): number {
    const names = Object.keys(timers).sort();
    const sorted = Object.fromEntries(names.map((name) => [name, timers[name] || 0]));
    const text = `${is} ${ahead} ${clock} ${JSON.stringify(sorted)}`;
    const known = this.#ids.get(text);
    if (known !== undefined) return known;
    const condition = { is, timers: Object.freeze(sorted), ahead, clock };
    const id = this.#conditions.push(condition) - 1;
    this.#ids.set(text, id);
    this.#idsByIdentity.set(condition, id);
    return id;
  }
}
