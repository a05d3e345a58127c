/** A `Promise` implementation for running async code under Holds in a browser, where native microtasks cannot be drained synchronously. */

import { fallbackResponse } from './fallback-response.ts';

type Job = () => void;
type Settle = (value?: unknown) => void;

const jobs: Job[] = [];

/** The rejected promises that have no handler yet. */
const rejections = new Map<FallbackPromise, unknown>();

/**
 * A promise whose jobs Holds runs itself. For a browser, `async` functions are compiled to use the global `Promise`, which this class
 * replaces while code runs.
 */
class FallbackPromise {
  #state: 'pending' | 'fulfilled' | 'rejected' = 'pending';
  #value: unknown;
  #reactions: Job[] = [];

  constructor(executor: (resolve: Settle, reject: Settle) => void) {
    this.#runExecutor(executor);
  }

  static resolve(value?: unknown): FallbackPromise {
    return value instanceof FallbackPromise
      ? value
      : new FallbackPromise((resolve) => resolve(value));
  }

  static reject(reason?: unknown): FallbackPromise {
    return new FallbackPromise((_, reject) => reject(reason));
  }

  /** Lets an executor settle this promise. Only its first call of `resolve` or `reject` counts. */
  #runExecutor(executor: (resolve: Settle, reject: Settle) => void): void {
    let isCalled = false;
    const once = (settle: Settle) => (value: unknown) => {
      if (isCalled) return;
      isCalled = true;
      settle(value);
    };
    const reject = once((reason) => this.#settle('rejected', reason));
    try {
      executor(
        once((value) => this.#resolve(value)),
        reject,
      );
    } catch (error) {
      reject(error);
    }
  }

  #resolve(value: unknown): void {
    const then: unknown = typeof value === 'object' && value !== null && Reflect.get(value, 'then');
    if (typeof then !== 'function') this.#settle('fulfilled', value);
    else
      jobs.push(() => this.#runExecutor((...functions) => Reflect.apply(then, value, functions)));
  }

  #settle(state: 'fulfilled' | 'rejected', value: unknown): void {
    this.#state = state;
    this.#value = value;
    if (state === 'rejected' && this.#reactions.length === 0) rejections.set(this, value);
    jobs.push(...this.#reactions);
  }

  // biome-ignore lint/suspicious/noThenProperty: it is a promise.
  then(onFulfilled?: unknown, onRejected?: unknown): FallbackPromise {
    rejections.delete(this);
    return new FallbackPromise((resolve, reject) => {
      const react = () => {
        const isFulfilled = this.#state === 'fulfilled';
        const handler = isFulfilled ? onFulfilled : onRejected;
        if (typeof handler !== 'function') return (isFulfilled ? resolve : reject)(this.#value);
        try {
          resolve(handler(this.#value));
        } catch (error) {
          reject(error);
        }
      };
      (this.#state === 'pending' ? this.#reactions : jobs).push(react);
    });
  }

  catch(onRejected: unknown): FallbackPromise {
    return this.then(undefined, onRejected);
  }

  finally(onFinally: () => unknown): FallbackPromise {
    return this.then(
      (value: unknown) => FallbackPromise.resolve(onFinally()).then(() => value),
      (reason: unknown) =>
        FallbackPromise.resolve(onFinally()).then(() => FallbackPromise.reject(reason)),
    );
  }
}

// These work with any class that has the methods above.
const { all, allSettled, any, race } = Promise;
Object.assign(FallbackPromise, { all, allSettled, any, race });

/** Runs a function with the fallback as the global `Promise`. */
export function withFallbackPromises<Result>(run: () => Result): Result {
  const { Promise: native, queueMicrotask, Response } = globalThis;
  Object.assign(globalThis, {
    Promise: FallbackPromise,
    Response: fallbackResponse(),
    queueMicrotask: (job: Job) => jobs.push(job),
  });
  try {
    return run();
  } finally {
    Object.assign(globalThis, { Promise: native, queueMicrotask, Response });
  }
}

/**
 * Runs jobs until none is left.
 * @param onError gets each uncaught exception and each unhandled rejection
 */
export function runJobs(onError: (error: unknown) => void): void {
  for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) {
    try {
      job();
    } catch (error) {
      onError(error);
    }
  }
  for (const reason of rejections.values()) onError(reason);
  rejections.clear();
}
