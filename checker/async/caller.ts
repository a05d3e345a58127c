/** Two exports for authors of fakes: who is calling a method, and a hook for crashes. */

import { currentRuntime } from './runtime/runtime.ts';

/**
 * Returns the name of the task that is calling a method of a fake. A duplicated task is called `NAME again`, then `NAME again 2`, and all requests to a
 * server have the server's name. Outside a check, the name is empty.
 */
export const caller = (): string => currentRuntime()?.caller() ?? '';

/**
 * Names the method of a fake that Holds calls when a task crashes, or dies of an unhandled rejection or an exception in a callback. It is
 * not called when the task's own function throws. The method receives the task's name. Use it to release what the task held, as a database
 * does when a connection closes. No call that the task had in flight reaches this fake afterwards.
 *
 * ```ts
 * async lock() { if (this.owner) return new Promise(() => {}); this.owner = caller(); }
 * [onCrash](task: string) { if (this.owner === task) this.owner = ''; }
 * ```
 */
export const onCrash: unique symbol = Symbol.for('holds.onCrash');
