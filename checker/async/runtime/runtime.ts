/**
 * The runtime of the async code under test. Replaced globals, such as `setTimeout` and `Date`, look up the current runtime here and
 * delegate to it.
 */

import { ModelError } from '../../language/errors.ts';
import { callerLocation } from '../../language/findings/stack.ts';
import { withCallsAllowed } from '../../language/purity/forbidden-calls.ts';
import { providers } from '../../language/sources/sources.ts';
import {
  abandonedRuntime,
  abandonRecentCode,
  isUnwatched,
  isWatchPaused,
  runWatchingResources,
} from './async-resources.ts';
import { HOLDS, liveRuntime, runAs } from './live-context.ts';
import { withDrainablePromises } from './microtasks.ts';
import { blockedMessage } from './real-operations.ts';
import { shared } from './shared.ts';
import type { VirtualHost } from './virtual-host.ts';

/** The ambient environment of user code: timers, the clock, random numbers, and the imported objects that fakes replace. */
export interface Runtime {
  /** The timers, the clock and the random numbers. */
  readonly host: VirtualHost;
  /** Calls a method of a fake. */
  callFake(fake: string, method: string, args: readonly unknown[]): unknown;
  /** The proxy for the fake that replaces an imported object, if there is one. */
  replacementFor(object: object): object | undefined;
  /** The task that is running, or that has called the fake that is running. */
  caller(): string;
  /** Reports an error that nothing in the code has handled. */
  uncaught(error: unknown): void;
  /** Present if the code is re-executed on the real event loop, where it may use files and sockets. */
  readonly live?: LiveHooks;
  /** Present if the code belongs to a node of a network. */
  readonly process?: NodeProcess | undefined;
}

/** The parts of a real process that each start of a node has for itself. */
export interface NodeProcess {
  readonly hostname: string;
  env: NodeJS.ProcessEnv;
  exit(exit: ProcessExit): void;
  noteFreshModules(): void;
}

/** Unwinds the code of a node that has called `process.exit`, because that function must not return. */
export class ProcessExit extends Error {
  readonly status: number;

  constructor(status: number) {
    super(`exits with code ${status}`);
    this.status = status;
  }
}

/** The callbacks through which the runtime notifies the scheduler of re-executed code, which runs on the real event loop. */
export interface LiveHooks {
  /** Whether the code's output is hidden. */
  readonly isSilent: boolean;
  /** Whether the code belongs to a task, and not to `world`, a fake or a property. */
  readonly isTask?: boolean;
  /** @param send the real `fetch`, if the code has called that function, with `options` as its second argument */
  fetch(
    request: Request,
    send?: (request: Request) => unknown,
    options?: FetchOptions,
  ): Promise<Response>;
  /** Ends the search with this error, even if the code catches it. */
  abortSearch(error: ModelError): void;
  /** The code has sent a message to another thread or process, as `import()` does, and may wait for the reply. */
  noteMessage(): void;
  /** The in-memory network, if the tasks are its nodes. */
  network(): { carries(url: string): boolean; readonly citations: HistoryCitations } | undefined;
}

/** Formats some calls of a history, each with the steps that it spans: `steps 5–12`. */
export type WordingOfCalls = (steps: readonly string[]) => string;

/** Links the calls of a `recorder` to the steps of a trace. */
export interface HistoryCitations {
  /** A call begins or ends in the present step. */
  note(call: object): void;
  /** If the reason of a violation contains this text about some calls, the trace has the other wording in its place. */
  cite(text: string, calls: readonly object[], wording: WordingOfCalls): void;
}

/** The options of `fetch` that cannot be read from its `Request`. */
export interface FetchOptions {
  readonly dispatcher?: unknown;
  readonly body?: unknown;
}

/** The runtime of the running code, and the first error that must end the search. */
const current: { runtime?: Runtime | undefined; fatalError?: ModelError | undefined } = shared(
  'holds.runtime',
  () => ({}),
);

/** The runtime of the code that is running, or undefined if Holds is not running any. Every replaced function decides by this alone. */
export const currentRuntime = (): Runtime | undefined =>
  current.runtime ?? liveRuntime<Runtime>() ?? abandonedRuntime();

providers.ofAsyncCode ??= () => currentRuntime()?.host;

/**
 * Runs code synchronously in a runtime.
 * @throws ModelError if the code used something that Holds rejects, even if it caught that error
 */
export function runInRuntime<Result>(runtime: Runtime, run: () => Result): Result {
  const { runtime: outer, fatalError } = current;
  current.runtime = runtime;
  try {
    const result = withCallsAllowed(() =>
      runWatchingResources(runtime, () => withDrainablePromises(run), noteRealOperation),
    );
    if (current.fatalError !== undefined) throw current.fatalError;
    return result;
  } catch (error) {
    throw current.fatalError ?? error;
  } finally {
    current.runtime = outer;
    current.fatalError = fatalError;
  }
}

/** Runs a part of the checker with the real timers and I/O, while user code is running. */
export function runAsChecker<Result>(run: () => Result): Result {
  const { runtime } = current;
  current.runtime = undefined;
  try {
    return isWatchPaused.with(true, liveRuntime() === undefined ? run : () => runAs(HOLDS, run));
  } finally {
    current.runtime = runtime;
  }
}

/** A real operation that a package has started after an `await`, so that the stack shows none of the user's code. */
export class UnlocatedOperation extends ModelError {}

/**
 * Ends the search because the running code has started a real operation, which cannot be undone.
 * @param message is called only for the first such operation
 */
export function noteRealOperation(message: () => string): void {
  if (current.runtime === undefined || isUnwatched()) return;
  current.fatalError ??= runAsChecker(() =>
    callerLocation()() === undefined
      ? new UnlocatedOperation(message())
      : new ModelError(message()),
  );
  abandonRecentCode();
}

/** Ends the search with an error, even if the code catches it. */
export function abortSearch(message: string): never {
  const error = current.fatalError ?? new ModelError(message);
  if (current.runtime) current.fatalError = error;
  else liveRuntime<Runtime>()?.live?.abortSearch(error);
  throw error;
}

/** Ends the search because the running code uses something that Holds cannot control. */
export function rejectUse(description: string, remedy?: string): never {
  return abortSearch(runAsChecker(() => blockedMessage(description, remedy)));
}

/** Runs a part of the checker that the code has called. A ModelError there ends the search. */
export function abortOnModelError<Result>(run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (error instanceof ModelError) abortSearch(error.message);
    throw error;
  }
}
