/**
 * Interns the runtime state of a process: its status, timers and clock, which the model does not define itself. The search pairs its id
 * with that of the local state.
 */

import type { Rising } from '../../../../language/values/rising.ts';
import type { RunningTimers } from '../../../semantics/protocol-state.ts';

/** The part of a process's state that the environment manages. */
export interface ProcessCondition {
  readonly is: 'up' | 'paused' | 'down' | 'byzantine';
  /** The running timers, with their remaining ticks. */
  readonly timers: RunningTimers;
  /** The deviation of the clock from true time, in ticks. */
  readonly ahead: number;
  /** The reading of the clock, if the process has one. */
  readonly clock?: Rising | undefined;
}

/** The initial runtime state of a process, apart from its initial timers. */
export const UP: ProcessCondition = { is: 'up', timers: Object.freeze({}), ahead: 0 };

export class ProcessConditions {
  readonly #conditions: ProcessCondition[] = [];
  readonly #ids = new Map<string, number>();
  /** A cache by identity, because most steps keep the runtime state. */
  readonly #idsByIdentity = new Map<ProcessCondition, number>();

  idOf(condition: ProcessCondition): number {
    return this.#idsByIdentity.get(condition) ?? this.#idByKey(condition);
  }

  of(id: number): ProcessCondition {
    return this.#conditions[id]!;
  }

  #idByKey({ is, timers, ahead, clock }: ProcessCondition): number {
    const names = Object.keys(timers).sort();
    const sorted = Object.fromEntries(names.map((name) => [name, timers[name] || 0]));
    const key = `${is} ${ahead} ${clock} ${JSON.stringify(sorted)}`;
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const condition: ProcessCondition = { is, timers: Object.freeze(sorted), ahead, clock };
    const id = this.#conditions.push(condition) - 1;
    this.#ids.set(key, id);
    this.#idsByIdentity.set(condition, id);
    return id;
  }
}
