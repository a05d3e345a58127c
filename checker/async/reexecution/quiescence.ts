/** Lets the real event loop run after each scheduling decision, until every task waits for the next one. */

import { ModelError } from '../../language/errors.ts';
import type { Servers } from '../servers/contract.ts';
import { sleep } from '../servers/waiting.ts';
import { PendingOperations } from './pending-operations.ts';

/** Milliseconds of waiting. They are counted rather than measured, so time in a debugger does not count. */
const TIMEOUT = 3000;
const BUSY_LIMIT = 15_000;

/** Iterations of the event loop before waiting becomes sleeping. */
const SPINS = 30;

/** After an iteration of the event loop, all ticks and promise callbacks have run. */
export const nextIteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Runs a callback outside the microtask queue, so that its ticks precede its promise callbacks, as in a callback of the event loop. */
export const asCallback = (callback: () => void): Promise<void> =>
  new Promise((resolve) => process.nextTick(() => resolve(callback())));

/** Polls a condition in real time, and returns whether it became true. */
export async function pollUntil(isTrue: () => boolean, timeout = TIMEOUT): Promise<boolean> {
  for (let polls = 0; polls < SPINS + timeout && !isTrue(); polls++)
    await (polls < SPINS ? nextIteration() : sleep(1));
  return isTrue();
}

/** Finds out when the process has done all that it can do without a decision of the scheduler. */
export class Quiescence {
  /** Whether the code has started work in this execution whose end Holds cannot see. */
  hasUntrackedWork = false;
  /** See `UntrackedWork`. */
  intercept: ((type: string, resource: object) => boolean) | undefined;
  readonly #work: PendingOperations;
  /** Counts what the code does that the scheduler sees: requests, timers and ends of tasks. */
  #events = 0;
  /** The count at which the code last started work that it probably waits for. */
  #untrackedAt = -1;

  constructor(reject: (error: ModelError) => void) {
    this.#work = new PendingOperations({
      intercept: (type, resource) => this.intercept?.(type, resource) === true,
      onThread: () => reject(new ModelError(THREAD)),
      onOperation: this.noteUntrackedWork,
      onTimer: () => {
        this.hasUntrackedWork = true;
      },
    });
  }

  /** Whether the code may be waiting for a real operation. */
  get isBusy(): boolean {
    return this.#work.isPending || this.#untrackedAt === this.#events;
  }

  get events(): number {
    return this.#events;
  }

  start = (): void => this.#work.start();
  stop = (): void => this.#work.stop();

  readonly noteEvent = (): void => {
    this.#events++;
  };

  readonly noteUntrackedWork = (): void => {
    this.hasUntrackedWork = true;
    this.#untrackedAt = this.#events;
  };

  /**
   * Lets the code and the servers work until they are quiescent.
   * @param proceed performs one action that needs no decision, and returns whether there was one
   * @param taskName names the running task in errors
   */
  async reach(
    servers: Pick<Servers, 'advance' | 'isBusy'>,
    proceed: () => boolean | Promise<boolean>,
    taskName: string,
  ): Promise<void> {
    for (let idle = 0; ; ) {
      const hasDelivered = await servers.advance();
      const events = this.#events;
      await nextIteration();
      if (this.#work.isPending || servers.isBusy) await this.#wait(idle++, taskName);
      else if (hasDelivered || this.#events !== events || (await proceed())) continue;
      else if (this.#untrackedAt !== events) return;
      else if (!(await this.#awaitEvent())) this.#untrackedAt = -1;
    }
  }

  /** @throws ModelError if code that seems to hang continues after all, because of something that Holds does not control */
  async confirmHang(taskName: string): Promise<void> {
    if (!this.hasUntrackedWork || !(await this.#awaitEvent())) return;
    throw new ModelError(
      `${taskName} waits for something that Holds cannot control, such as another thread or a timer function that a module saved before Holds was loaded. Import Holds first, or pass the code a fake instead.`,
    );
  }

  #awaitEvent(): Promise<boolean> {
    const events = this.#events;
    return pollUntil(() => this.#events !== events);
  }

  async #wait(idle: number, taskName: string): Promise<void> {
    if (idle === SPINS + TIMEOUT) this.#work.ignoreNative();
    if (idle > SPINS + BUSY_LIMIT)
      throw new ModelError(
        `${taskName} has been busy with files, sockets or the thread pool for ${BUSY_LIMIT / 1000} seconds without making a request. Look for a loop that never ends.`,
      );
    if (idle >= SPINS) await sleep(1);
  }
}

const THREAD =
  'the code starts a worker thread, whose steps Holds cannot order. Pass the code a fake instead, or do that work before the check, which leaves its races unchecked.';
