/** Runs the callbacks that follow a step in the phases of Node.js's event loop, until the nodes wait for the next step. */

import { ModelError } from '../../../language/errors.ts';
import type { Execution } from '../../reexecution/execution.ts';
import type { Task } from '../../reexecution/task.ts';
import type { VirtualHost } from '../../runtime/virtual-host.ts';
import type { Network, QueuedCallback } from '../sockets/network.ts';

/** The iterations of the event loop with nothing but immediates, after which a node counts as spinning. */
const MAX_ITERATIONS = 20_000;

/** The timers of a node, or those of the fakes. */
export interface TimerHost {
  readonly host: VirtualHost;
  readonly task: Task | undefined;
}

export class EventLoop {
  /** The id of the newest timer or immediate. */
  lastTimer = -1;
  readonly #execution: Execution;
  readonly #network: Network;
  #first: (() => void) | undefined;
  #extension: (() => void) | undefined;

  constructor(execution: Execution, network: Network) {
    this.#execution = execution;
    this.#network = network;
  }

  get owners(): readonly TimerHost[] {
    const { tasks, fakes } = this.#execution;
    const owners: TimerHost[] = [];
    for (const task of tasks)
      if (!task.isDown && !task.isPaused) owners.push({ host: task.host, task });
    owners.push({ host: fakes.host, task: undefined });
    return owners;
  }

  /** Makes this the first callback of the present step. */
  begin(callback: () => void): void {
    this.#first = callback;
  }

  /** Lets more arrive in the first poll phase of the present step, after the reads that it has already. */
  extendPoll(arrive: () => void): void {
    this.#extension = arrive;
  }

  /** @throws ModelError if the code has used something that Holds rejects */
  async settle(): Promise<void> {
    const { environment, servers, lastTask } = this.#execution;
    await this.#runCallbacks();
    while (environment.quiescence.isBusy) {
      await environment.quiescence.reach(servers, () => false, lastTask?.name ?? 'The code');
      await this.#runCallbacks();
    }
    const rejection = environment.rejection ?? servers.rejection;
    if (rejection) throw rejection;
  }

  /** Each callback gets a real immediate of its own, after which Node.js runs its ticks and microtasks. */
  #runCallbacks(): Promise<void> {
    const { environment } = this.#execution;
    const callbacks = this.#callbacks();
    return new Promise((resolve) => {
      const next = () => {
        if (environment.rejection || callbacks.next().done) resolve();
        else setImmediate(next);
      };
      setImmediate(next);
    });
  }

  /** Yields after each callback that it runs. */
  *#callbacks(): Generator<void> {
    yield* this.#runFirst();
    const { queues } = this.#network;
    for (let spins = 0, isBusy = true; isBusy; ) {
      const hasRun = yield* this.#runAll(queues.pending.splice(0));
      const hasRead = yield* this.#poll();
      const hasExtended = yield* this.#runExtension();
      // libuv completes a shutdown before the immediates of the same iteration.
      const hasCompleted = yield* this.#runAll(queues.pending.splice(0));
      const spinning = yield* this.#immediates();
      const hasClosed = yield* this.#runAll(queues.closing.splice(0).reverse());
      isBusy =
        hasRun || hasRead || hasExtended || hasCompleted || hasClosed || spinning !== undefined;
      spins = hasRead ? 0 : spins + 1;
      if (spins > MAX_ITERATIONS) return this.#execution.environment.reject(neverIdle(spinning));
    }
  }

  *#runFirst(): Generator<void> {
    const first = this.#first;
    this.#first = undefined;
    if (first) yield first();
  }

  *#runExtension(): Generator<void, boolean> {
    const arrive = this.#extension;
    if (arrive === undefined) return false;
    this.#extension = undefined;
    arrive();
    yield* this.#runFirst();
    yield* this.#poll();
    return true;
  }

  *#runAll(queue: readonly QueuedCallback[]): Generator<void, boolean> {
    for (const { task, callback } of queue)
      if (!task.isDown) yield task.whenRunning(() => task.run(callback));
    return queue.length > 0;
  }

  *#poll(): Generator<void, boolean> {
    let hasRead = false;
    for (const { task, handles } of this.#network.machines.values())
      for (const handle of handles) {
        if (task.isDown || !handle.canRead) continue;
        hasRead = true;
        yield task.run(() => handle.read());
      }
    return hasRead;
  }

  /** Runs those that are queued now, and returns the name of one of their owners. */
  *#immediates(): Generator<void, string | undefined> {
    const last = this.lastTimer;
    let name: string | undefined;
    for (const { host, task } of this.owners)
      for (let id = host.timers.nextImmediate; id <= last; id = host.timers.nextImmediate) {
        if (task?.isDown) break;
        name = task?.name ?? 'a fake';
        yield this.#execution.timerSteps.fire({ id, host, task });
      }
    return name;
  }
}

const neverIdle = (name = 'a node'): ModelError =>
  new ModelError(
    `${name} never stops calling setImmediate, so nothing can arrive and no time can pass. Let that loop wait with setTimeout in the check.`,
  );
