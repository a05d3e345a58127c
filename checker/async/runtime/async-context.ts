/** Keeps `AsyncLocalStorage` working, and fast, in user code whose callbacks Holds schedules itself. */

import { wrapMethod } from './patch.ts';
import { builtIn } from './shared.ts';

const hooks = builtIn?.('node:async_hooks');

/** Gives a callback a copy of the current async context, so that it sees the stores of `AsyncLocalStorage` that are set now. */
export function inCurrentContext<Result>(callback: () => Result): () => Result {
  if (hooks === undefined) return callback;
  const context = new hooks.AsyncResource('HoldsContext', { requireManualDestroy: true });
  return () => context.runInAsyncScope(callback);
}

/**
 * Before version 24, Node.js visits every `AsyncLocalStorage` that was ever used whenever a promise is created. The search reruns the code
 * many times, so a storage that a simulated process enables is disabled when that process is discarded.
 */
export function releaseStorages(): void {
  if (hooks === undefined) return;
  const { AsyncLocalStorage } = hooks;
  for (const name of ['run', 'enterWith'])
    wrapMethod(AsyncLocalStorage.prototype, name, ({ host }, { self, args, original }) => {
      if (self instanceof AsyncLocalStorage && Reflect.get(self, 'enabled') === false)
        host.onDiscard(() => self.disable());
      return original(...args);
    });
}
