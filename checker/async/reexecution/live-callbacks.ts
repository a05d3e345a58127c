/** Runs the callbacks that tasks pass to live fakes, such as the body of a transaction, and lets faults delay them. */

import { runAs } from '../runtime/live-context.ts';
import type { Task } from './task.ts';

/** The task that has passed a callback, and the label of the method that has received it. */
interface Origin {
  readonly task: Task;
  readonly label: string;
}

const isSame = (one: Origin, other: Origin | undefined): boolean =>
  one.task === other?.task && one.label === other.label;

const never = (): Promise<never> => new Promise(() => {});

export class LiveCallbacks {
  /** The errors that callbacks have thrown. A fake only passes these on. */
  readonly errors = new Set<unknown>();
  #late: Origin | undefined;
  #holding: { readonly origin: Origin; release?: () => void } | undefined;

  /** The callbacks of a crashed task do not run, unless they are part of a call that is arriving late. Those of a paused one wait. */
  run(origin: Origin, callback: () => unknown): unknown {
    if (origin.task.isDown && !isSame(origin, this.#late)) return undefined;
    if (origin.task.isPaused)
      return new Promise<void>((resume) => origin.task.whenRunning(resume)).then(() =>
        this.run(origin, callback),
      );
    return runAs(origin.task, () => {
      try {
        const result = callback();
        if (!(result instanceof Promise)) return result;
        // As after a crash, the fake never learns how the callback of a node that has exited ends.
        return result.then(
          (value) => (origin.task.hasExited ? never() : this.#pass(origin, value)),
          (error) => (origin.task.hasExited ? never() : this.#rethrow(error)),
        );
      } catch (error) {
        return origin.task.hasExited ? undefined : this.#rethrow(error);
      }
    });
  }

  /** Takes a step in which a call arrives late. If its task has crashed, the requests that its callback makes have no effect. */
  async arriveLate(origin: Origin, step: () => Promise<void>): Promise<void> {
    this.#late = origin;
    await step();
    this.#late = undefined;
  }

  /** Takes a step, and keeps the result of an async callback from its fake. If one has ended, this returns the function that passes it on. */
  async holdResult(origin: Origin, step: () => Promise<void>): Promise<(() => void) | undefined> {
    this.#holding = { origin };
    await step();
    const { release } = this.#holding;
    this.#holding = undefined;
    return release;
  }

  readonly #rethrow = (error: unknown): never => {
    this.errors.add(error);
    throw error;
  };

  #pass(origin: Origin, value: unknown): unknown {
    const holding = this.#holding;
    if (!holding || holding.release || !isSame(origin, holding.origin)) return value;
    return new Promise((resolve) => {
      holding.release = () => resolve(value);
    });
  }
}
