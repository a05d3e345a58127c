import type { AsyncLocalStorage } from 'node:async_hooks';
import { builtIn, shared } from './shared.ts';

// Tracks who owns the running code: a task, or Holds itself. Re-executed code runs on the real event loop, so only its async context can
// identify the owner, and with it the runtime whose timers and clock apply.

const tracker = shared('holds.live', () => ({
  storage: undefined as AsyncLocalStorage<unknown> | undefined,
  resolve: undefined as ((owner: unknown) => unknown) | undefined,
}));

/** The owner of Holds's own code, which always has the real timers, clock and sockets. */
export const HOLDS = Symbol.for('holds.owner');

/** Runs code, and all that it starts, on behalf of an owner. */
export function runAs<Result>(owner: unknown, code: () => Result): Result {
  if (builtIn === undefined) return code();
  tracker.storage ??= new (builtIn('node:async_hooks').AsyncLocalStorage)();
  return tracker.storage.run(owner, code);
}

/** The owner of the running code; undefined for code that Holds has not started, such as a test runner. */
export const currentOwner = (): unknown => tracker.storage?.getStore();

/**
 * Ends the ownership of a callback that has thrown. Node.js 24 and later would keep the context of a `nextTick` callback, and give it to
 * the events of all sockets that the process accepts afterwards.
 */
export function leaveFailedCallback(): void {
  if (currentOwner() !== undefined) tracker.storage?.enterWith(undefined);
}

/** Decides which runtime the code of each owner gets. Without a function, all code gets the real one. */
export function resolveOwnersWith(resolve: typeof tracker.resolve): void {
  tracker.resolve = resolve;
}

/** The runtime of the re-executed code that is running. This module only passes on what the resolver returns. */
export const liveRuntime = <Runtime>(): Runtime | undefined =>
  tracker.resolve?.(tracker.storage?.getStore()) as Runtime | undefined;

/** Stops tracking contexts, which slows down every promise in the process. */
export const endLiveContexts = (): void => tracker.storage?.disable();
