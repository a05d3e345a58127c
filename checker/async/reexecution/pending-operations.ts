/**
 * Tracks pending file, DNS and thread-pool operations with async hooks, so that the executor does not take its next step while a task is
 * still busy.
 */

import { currentRuntime } from '../runtime/runtime.ts';
import { builtIn } from '../runtime/shared.ts';

/** Operations of Node.js that end by themselves with one callback: files, name lookups, connecting, and jobs in the thread pool. */
const FINITE =
  /^(Immediate|FSREQ\w+|FILEHANDLECLOSEREQ|GET(ADDR|NAME)INFOREQWRAP|(TCP|PIPE)CONNECTWRAP|SHUTDOWNWRAP|(?!HTTP)\w+REQUEST)$/;

/** Resources that are not operations. */
const INERT = ['PROMISE', 'TickObject', 'Microtask'];

const hooks = builtIn?.('node:async_hooks');
const providers: object = Reflect.get(hooks ?? {}, 'asyncWrapProviders') ?? {};

/** Callbacks for operations whose end cannot be observed. */
interface UntrackedWork {
  /** Is offered each resource first, and returns whether it has dealt with it. */
  intercept(type: string, resource: object): boolean;
  /** The code has started a thread. */
  onThread(): void;
  /** The code has started an operation that it will probably wait for. */
  onOperation(): void;
  /** The code, or Node.js on its behalf, has started a real timer. */
  onTimer(): void;
}

/** Watches the real operations that tasks and fakes start, so that the executor can wait for them instead of sleeping. */
export class PendingOperations {
  readonly #pending = new Map<number, { readonly type: string; readonly resource: object }>();
  /** The types of native resources that have turned out to stay open. */
  readonly #longLivedTypes = new Set<string>();
  readonly #hook;

  constructor(untracked: UntrackedWork) {
    this.#hook = hooks?.createHook({
      init: (id, type, _, resource) => {
        if (INERT.includes(type) || currentRuntime()?.live === undefined) return;
        if (untracked.intercept(type, resource)) return;
        if (type === 'WORKER') untracked.onThread();
        else if (type === 'ZLIB') untracked.onOperation();
        else if (type === 'Timeout') untracked.onTimer();
        else if (FINITE.test(type) || this.#isNative(type, resource))
          this.#pending.set(id, { type, resource });
      },
      after: (id) => void this.#pending.delete(id),
    });
  }

  start(): void {
    this.#hook?.enable();
  }

  stop(): void {
    this.#hook?.disable();
  }

  get isPending(): boolean {
    for (const [id, { type, resource }] of this.#pending) {
      // A synchronous hash is reported too, but has no callback.
      const isSynchronous = type.endsWith('REQUEST') && !Reflect.get(resource, 'ondone');
      if (isSynchronous || Reflect.get(resource, '_destroyed')) this.#pending.delete(id);
    }
    return this.#pending.size > 0;
  }

  /** Stops waiting for the resources of native add-ons that are still open, which may be listeners rather than jobs. */
  ignoreNative(): void {
    for (const [id, { type }] of this.#pending) {
      if (FINITE.test(type)) continue;
      this.#longLivedTypes.add(type);
      this.#pending.delete(id);
    }
  }

  #isNative(type: string, resource: object): boolean {
    if (type in providers || this.#longLivedTypes.has(type)) return false;
    return hooks !== undefined && !(resource instanceof hooks.AsyncResource);
  }
}
