/** Implements `eventLoop`, which lets a `mutableRole` use promises and timers by replaying its inputs in the virtual runtime. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { formatLocation } from '../../language/findings/source-location.ts';
import { captureStack, userFrames, withPackageFrames } from '../../language/findings/stack.ts';
import type {
  EventLoop,
  LoopOptions,
  RunningLoop,
} from '../../language/model/mutable/event-loop.ts';
import { providers } from '../../language/sources/sources.ts';
import { replaceGlobals, requireGlobals } from '../runtime/globals.ts';
import { drainMicrotasks } from '../runtime/microtasks.ts';
import { raise } from '../runtime/process-events.ts';
import { USE_A_FAKE } from '../runtime/real-operations.ts';
import { abortSearch, type Runtime, runInRuntime } from '../runtime/runtime.ts';
import { VirtualHost } from '../runtime/virtual-host.ts';
import { TimerOrder } from './timer-order.ts';

/**
 * Lets a mutable role use promises and timers, as the value of its field `replay`. A step runs a handler and then all promise callbacks,
 * and each timer is a step of its own.
 */
export function eventLoop(): EventLoop {
  replaceGlobals();
  return { start: (options) => new VirtualLoop(options) };
}

const USE_CONTEXT = 'Pass the code send, request or disk from the context instead.';

/** By the text of the stack, because source maps are slow. */
const origins = new Map<string | undefined, object>();

class VirtualLoop implements Runtime, RunningLoop {
  readonly host: VirtualHost;
  readonly #order = new TimerOrder();
  readonly #errors: unknown[] = [];
  /** The stack at the start of the traced callback, and its delay. */
  #traced: { readonly stack: Pick<Error, 'stack'>; readonly delay: number } | undefined;

  constructor({ traced, ...options }: LoopOptions) {
    requireGlobals();
    const onStart = (id: number, delay: number) => {
      this.#order.start(id, delay);
      if (id === traced) this.#traced ??= { stack: withPackageFrames(captureStack()), delay };
    };
    this.host = new VirtualHost({ ...options, onStart });
  }

  run(code: () => void, fired?: number): void {
    const onError = (error: unknown) => raise(this, error);
    this.#order.beginStep(fired);
    this.host.beginCallback(true);
    try {
      this.withClock(() =>
        runInRuntime(this, () => {
          try {
            code();
          } catch (error) {
            onError(error);
          }
          drainMicrotasks(onError);
        }),
      );
    } catch (error) {
      if (error instanceof ModelError)
        error.message = error.message.replace(USE_A_FAKE, USE_CONTEXT);
      throw error;
    }
    if (this.#errors.length > 0) throw withPackageFrames(this.#errors[0]);
  }

  withClock<Result>(code: () => Result): Result {
    const { ofStep } = providers;
    providers.ofStep = () => this.host;
    try {
      return code();
    } finally {
      providers.ofStep = ofStep;
    }
  }

  fire(id: number): void {
    this.run(() => this.host.timers.fire(id), id);
  }

  next(): ReturnType<RunningLoop['next']> {
    const pending = this.host.timers.pending();
    const ids = this.#order.next([...pending.keys()]);
    const immediate = ids.filter((id) => pending.get(id)?.kind === 'immediate');
    return { timeout: ids.filter((id) => !immediate.includes(id)), immediate };
  }

  describe(): unknown {
    if (this.#traced === undefined) return null;
    const { stack, delay } = this.#traced;
    return {
      ...(delay > 0 && { ms: delay }),
      ...getOrCreate(origins, stack.stack, () => originOf(stack)),
    };
  }

  discard = (): void => this.host.discard();
  uncaught = (error: unknown): void => void this.#errors.push(error);
  callFake = (): never => abortSearch(`a role cannot call a fake. ${USE_CONTEXT}`);
  replacementFor = (): undefined => undefined;
  caller = (): string => abortSearch('a role cannot use caller(). Read self from the context.');
}

/** The line that has started a timer. A package often only wraps `setTimeout`, so its caller in another file is named, too. */
function originOf(stack: Pick<Error, 'stack'>): { readonly at?: string; readonly via?: string } {
  const [start, ...outer] = userFrames(stack);
  if (start === undefined) return {};
  const shorten = (location: string) => location.split('node_modules/').at(-1)!;
  const isInPackage = start.file.includes('node_modules/');
  const caller = isInPackage ? outer.find(({ file }) => file !== start.file) : undefined;
  const at = shorten(formatLocation(start));
  return caller ? { at, via: shorten(formatLocation(caller)) } : { at };
}
