import { ModelError } from '../../language/errors.ts';
import { currentOwner } from '../runtime/live-context.ts';
import { type QuarantineStatus, runInSandbox, sandboxedName } from './quarantine.ts';

/**
 * Restricts code outside tasks, such as `reset` and `atEnd`, to the servers of the check's world. Its requests are not scheduled, but a
 * client with the wrong URL would wipe a database that is not known to be for tests, or check one that the tasks never touched. After a
 * rejected request, that code is blocked from the network for good.
 */
export class Sandbox implements QuarantineStatus {
  isQuarantined = false;
  /** Whether any request was rejected, including those of tasks. */
  hasRejected = false;
  /** The first rejection outside a task. It ends the check. */
  rejection: ModelError | undefined;
  #abandoned: ModelError | undefined;
  #running: { readonly name: string; readonly abort: (error: Error) => void } | undefined;

  /**
   * The name of the calling code, if it is sandboxed. Code that Holds has not started is unrestricted until a rejection, after which a
   * client may reconnect in any context.
   */
  get callerName(): string | undefined {
    const running = currentOwner() === undefined ? undefined : this.#running?.name;
    return running ?? sandboxedName() ?? (this.rejection && 'the code');
  }

  /** The name of the hook that has not returned. */
  get runningHook(): string | undefined {
    return this.#running?.name;
  }

  /** Stops waiting for that hook. It may still be at work, so no other is started. */
  abandon(): void {
    if (this.#running === undefined) return;
    this.#abandoned = new ModelError(
      `${this.#running.name} has not returned, so the data may not have been restored. Look for a promise that never settles, or a lock that it waits for.`,
    );
    this.#running.abort(this.#abandoned);
  }

  /** Sandboxes the code, and whatever it leaves running. */
  enter<Result>(name: string, code: () => Result): Result {
    return runInSandbox(this, name, code);
  }

  /** @throws ModelError as soon as a request is rejected, because the code may catch the error or retry forever */
  async run<Result>(name: string, code: () => Promise<Result>): Promise<Result> {
    if (this.#abandoned) throw this.#abandoned;
    const aborted = new Promise<never>((_, abort) => {
      this.#running = { name, abort };
    });
    try {
      const result = await Promise.race([aborted, this.enter(name, code)]);
      if (this.rejection) throw this.rejection;
      return result;
    } finally {
      this.#running = undefined;
    }
  }

  reject(message: string): void {
    this.hasRejected = true;
    this.rejection ??= new ModelError(message);
    this.#running?.abort(this.rejection);
  }
}
