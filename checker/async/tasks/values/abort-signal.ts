/** Copies an `AbortSignal` that a task passes to a fake. It is one entry in the table of built-in objects that snapshots support. */

import { abortSearch, currentRuntime } from '../../runtime/runtime.ts';
import { LATENCY } from '../time.ts';

const controllers = new WeakMap<AbortSignal, AbortController>();

const rejectWatching = (): never =>
  abortSearch(
    'a fake waits for an AbortSignal, or tests it after time has passed, but its copy shows only whether the signal was aborted before the call. Write world: () => ({ … }), which creates live fakes that receive the signal itself.',
  );

/** A copy of a signal never learns of a later abort, so it rejects every use that could notice one. */
export const abortSignal = {
  matches: (object: object) => object instanceof AbortSignal,
  read: (signal: AbortSignal) => [
    Reflect.get(AbortSignal.prototype, 'aborted', signal),
    signal.reason,
    controllers.has(signal),
  ],
  create(): AbortSignal {
    const controller = new AbortController();
    controllers.set(controller.signal, controller);
    return controller.signal;
  },
  fill(signal: AbortSignal, [isAborted, reason, wasStored]: readonly unknown[]) {
    if (isAborted) return controllers.get(signal)?.abort(reason);
    if (!controllers.has(signal)) return;
    const test = () =>
      wasStored || Object(currentRuntime()?.host).slept > LATENCY ? rejectWatching() : false;
    Object.defineProperties(signal, {
      aborted: { get: test },
      throwIfAborted: { value: () => void test() },
      addEventListener: { value: rejectWatching },
      onabort: { set: rejectWatching },
    });
  },
  keys: () => [],
};
