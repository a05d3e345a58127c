/**
 * Interns the runtime state of a process: its status, timers and clock, which the model does not define itself. The search pairs its id
 * with that of the local state.
 */

import { getOrCreate } from '../../../language/collections.ts';
import type { Rising } from '../../../language/values/rising.ts';
import type { RunningTimers } from '../../semantics/protocol-state.ts';

/** The part of a process's state that the environment manages. */
export interface RuntimeState {
  readonly status: 'up' | 'paused' | 'down' | 'byzantine';
  /** The running timers, with their remaining ticks. */
  readonly timers: RunningTimers;
  /** The deviation of the clock from true time, in ticks. */
  readonly skew: number;
  /** The reading of the clock, if the process has one. */
  readonly clock?: Rising | undefined;
}

/** The initial runtime state of a process, apart from its initial timers. */
export const UP: RuntimeState = { status: 'up', timers: Object.freeze({}), skew: 0 };

/** Identifies a runtime state whose timers are sorted by name, as those of an interned one are. */
export const runtimeKey = ({ status, timers, skew, clock }: RuntimeState): string =>
  `${status} ${skew} ${clock} ${JSON.stringify(timers)}`;

export class RuntimeStates {
  readonly #states: RuntimeState[] = [];
  readonly #ids = new Map<string, number>();
  /** A cache by identity, because most steps keep the runtime state. */
  readonly #idsByIdentity = new Map<RuntimeState, number>();

  idOf(runtime: RuntimeState): number {
    return this.#idsByIdentity.get(runtime) ?? this.#idByKey(runtime);
  }

  valueOf(id: number): RuntimeState {
    return this.#states[id]!;
  }

  #idByKey({ status, timers, skew, clock }: RuntimeState): number {
    const names = Object.keys(timers).sort();
    const sorted = Object.fromEntries(names.map((name) => [name, timers[name] || 0]));
    const runtime: RuntimeState = { status, timers: sorted, skew, clock };
    return getOrCreate(this.#ids, runtimeKey(runtime), () => {
      Object.freeze(sorted);
      const id = this.#states.push(runtime) - 1;
      this.#idsByIdentity.set(runtime, id);
      return id;
    });
  }
}
