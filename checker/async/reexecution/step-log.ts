/** Collects a description of each step while code is re-executed. It becomes the trace if the execution decides a property. */

import type { StateJson } from '../../search/semantics/transition.ts';
import type { Response, ServerRequest, StatementFootprint } from '../servers/contract.ts';

/** One step of a trace. */
export interface LoggedStep {
  /** The task in whose lane of the diagram it is drawn; undefined for the clock. */
  lane: string | undefined;
  text: string;
  /** The virtual time at which it begins. */
  readonly time: number;
  /** The state afterwards, if it was recorded. */
  state?: StateJson;
  /** If the task acts as a server, the request that takes the step, and whether that has more to do. */
  call?: string;
  isUnfinished?: boolean;
  /** Says that it waits, fails, or suffers a fault. */
  problem?: string | undefined;
  statement?: Omit<ServerRequest, 'task'> & {
    readonly server: string;
    readonly rows: Response['rows'];
    footprint?: StatementFootprint | undefined;
  };
}

export const BEGINS = 'begins';
export const WAITS = 'waits for a lock';

/** The readable log of one execution. Its lines are formatted only if it is enabled. */
export class StepLog {
  readonly lines: LoggedStep[] = [];
  /** Whether several requests of a server continue in the present step, so that a consequence must name its own. */
  isInterleaved = false;
  readonly #isEnabled: boolean;
  readonly #now: () => number;

  constructor(isEnabled: boolean, now: () => number) {
    this.#isEnabled = isEnabled;
    this.#now = now;
  }

  /** Adds a step and returns it. A task's first step replaces the line that only says that it begins. */
  add(lane: string | undefined, text: () => string): LoggedStep | undefined {
    if (!this.#isEnabled) return undefined;
    const last = this.lines.at(-1);
    if (last?.lane === lane && last?.text === BEGINS) this.lines.pop();
    this.lines.push({ lane, text: text(), time: this.#now() });
    return this.lines.at(-1);
  }

  /** Adds a consequence to the last step if that is in the same lane, and otherwise a step. */
  append(lane: string, text: () => string): void {
    if (!this.#isEnabled) return;
    const last = this.lines.at(-1);
    if (last?.lane === lane) last.text += `, ${text()}`;
    else this.add(lane, text);
  }
}
