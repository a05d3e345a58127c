/**
 * Virtualizes the events of `process`, such as `uncaughtException` and `unhandledRejection`, so that an unhandled error ends only the
 * simulated process in which it occurs.
 */

import type { AsyncLocalStorage } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import { getOrCreate } from '../../language/collections.ts';
import { callerLocation } from '../../language/findings/stack.ts';
import { leaveFailedCallback } from './live-context.ts';
import { replaceIn, wrapMethod } from './patch.ts';
import { ProcessExit, type Runtime, rejectUse } from './runtime.ts';
import { builtIn, shared } from './shared.ts';

const events = shared('holds.processEvents', () => ({
  /** The location in the user's code at which each listener of the real process was added, if any. It is resolved only when needed. */
  origins: new WeakMap<object, ReturnType<typeof callerLocation>>(),
  isWatching: false,
  /** Each simulated process has its own listeners. */
  emitters: new WeakMap<Runtime, EventEmitter>(),
  /** The error whose listeners are running, or have started the running code. */
  handling: new WeakMap<Runtime, AsyncLocalStorage<{ readonly error: unknown }>>(),
}));

/** From now on, listeners that the user's code adds to the real process also apply to every simulated one. */
export function watchListeners(): void {
  if (builtIn === undefined || events.isWatching) return;
  events.isWatching = true;
  process.on('newListener', (_, listener) => {
    events.origins.set(listener, callerLocation());
  });
}

/** Declares that a listener of the real process belongs to Holds. */
export const disownListener = (listener: object): void => void events.origins.delete(listener);

function emitterOf(runtime: Runtime): EventEmitter {
  const cached = events.emitters.get(runtime);
  if (cached !== undefined) return cached;
  const { EventEmitter: Emitter } = process.getBuiltinModule('node:events');
  const emitter = new Emitter();
  const { eventNames, listeners } = Emitter.prototype;
  for (const event of eventNames.call(process))
    for (const listener of listeners.call(process, event))
      if (events.origins.get(listener)?.() !== undefined)
        Reflect.apply(emitter.on, emitter, [event, listener]);
  events.emitters.set(runtime, emitter);
  return emitter;
}

/** Passes an error to the listeners of an event, and returns whether there were any. */
function emitError(runtime: Runtime, event: string, error: unknown, detail: unknown): boolean {
  if (builtIn === undefined || emitterOf(runtime).listenerCount(event) === 0) return false;
  const { AsyncLocalStorage: Storage } = builtIn('node:async_hooks');
  const handling = getOrCreate(events.handling, runtime, () => new Storage());
  return handling.run({ error }, () => emitterOf(runtime).emit(event, error, detail));
}

/** Treats an exception that nothing has caught as Node.js does: the process dies unless it has a listener, or if the listener throws. */
export function raise(runtime: Runtime, error: unknown, origin = 'uncaughtException'): void {
  try {
    if (!emitError(runtime, 'uncaughtException', error, origin)) runtime.uncaught(error);
  } catch (thrown) {
    runtime.uncaught(thrown);
  }
}

function raiseRejection(runtime: Runtime, reason: unknown, promise: unknown): void {
  try {
    if (!emitError(runtime, 'unhandledRejection', reason, promise))
      raise(runtime, reason, 'unhandledRejection');
  } catch (thrown) {
    raise(runtime, thrown);
  }
}

/** Node.js reports unhandled errors through this method, too, and would end the real process if it returned false. */
function emit(runtime: Runtime, event: unknown, ...args: readonly unknown[]): boolean {
  if (event === 'uncaughtException') raise(runtime, args[0]);
  else if (event === 'unhandledRejection') raiseRejection(runtime, args[0], args[1]);
  else return emitterOf(runtime).emit(typeof event === 'symbol' ? event : String(event), ...args);
  // Node.js names the origin of the error. Code that emits the event itself goes on running, and must keep its owner.
  if (args[1] === 'uncaughtException') leaveFailedCallback();
  return true;
}

/** A listener that logs an error and exits lets the process die of that error. Otherwise only a node may exit. */
function exit(runtime: Runtime, code: unknown): never {
  const handled = events.handling.get(runtime)?.getStore();
  const listeners = emitterOf(runtime).listeners('exit');
  // No listener may see the error that unwinds the code.
  emitterOf(runtime).removeAllListeners();
  if (handled) {
    runtime.uncaught(handled.error);
    throw handled.error;
  }
  if (runtime.process === undefined) rejectUse('process.exit', 'Return or throw an error instead.');
  const error = new ProcessExit(Number(code ?? process.exitCode ?? 0));
  for (const listener of listeners) listener.call(process, error.status);
  process.exitCode = undefined;
  runtime.process.exit(error);
  throw error;
}

export const replaceExit = (): void => replaceIn(process, { exit });

/** The id of a simulated process is invented, so it may be that of an unrelated program. */
const kill = (): never =>
  rejectUse(
    'process.kill',
    "To run the task's own listeners, call process.emit('SIGTERM'). To let a task die, use the fault crash.",
  );

const LISTENER_METHODS = [
  ...['on', 'once', 'addListener', 'prependListener', 'prependOnceListener'],
  ...['off', 'removeListener', 'removeAllListeners', 'listeners', 'listenerCount'],
];

/** Gives each simulated process its own events. */
export function replaceProcessEvents(): void {
  if (builtIn === undefined) return;
  replaceIn(process, { emit, kill });
  // Jest gives a test a copy of `process`, but Node.js reports unhandled errors to the real one. A saved `kill` calls its `_kill`.
  replaceIn(builtIn('node:vm').runInThisContext('process'), { emit, _kill: kill });
  for (const name of LISTENER_METHODS)
    wrapMethod(process, name, (runtime, { args }) => {
      const emitter = emitterOf(runtime);
      const result = Reflect.apply(Reflect.get(emitter, name), emitter, args);
      return result === emitter ? process : result;
    });
}
