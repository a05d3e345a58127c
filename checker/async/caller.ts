/** Two exports for authors of fakes: who is calling a method, and a hook for crashes. */

import { currentRuntime } from './runtime/runtime.ts';

/**
 * The name of the task that is calling a fake's method, as in `tasks`. A duplicate is called `NAME again`, and all requests to a server have
 * the server's name. It is empty outside a check, so a fake also works in ordinary tests.
 */
export const caller = (): string => currentRuntime()?.caller() ?? '';

/**
 * The key of a fake's method that Holds calls when a task crashes or dies of an uncaught error. Use it to release what the task holds, as a
 * database does when a connection closes:
 *
 * ```ts
 * async lock() { if (this.owner) return new Promise(() => {}); this.owner = caller(); }
 * [onCrash](task: string) { if (this.owner === task) this.owner = ''; }
 * ```
 */
export const onCrash: unique symbol = Symbol.for('holds.onCrash');
