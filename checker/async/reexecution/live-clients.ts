/** Creates the proxies through which a task calls live fakes, so that each call waits until the scheduler lets it run. */

import { getOrCreate } from '../../language/collections.ts';
import { isObject } from '../../language/validators.ts';
import { IMPLICIT_MEMBERS } from '../tasks/client-findings.ts';
import {
  isAsyncFunction,
  isAsyncGenerator,
  isNestedFake,
  methodsOf,
} from '../tasks/values/members.ts';

/** Makes a call of a fake's method a step. `invoke` calls the method when the scheduler decides. */
export type Submit = (
  label: string,
  args: readonly unknown[],
  invoke: () => unknown,
) => Promise<unknown>;

/** Runs a callback that a task has passed to the method with this label, as code of that task. */
type RunCallback = (callback: () => unknown, label: string) => unknown;

/** Whether an object that a fake hands out leads back into the fake, like a connection or a transaction. */
const isHandle = (value: object): boolean =>
  Object.prototype.toString.call(value) === '[object Object]' &&
  [...methodsOf(value).values()].some(isAsyncFunction);

/** The objects through which one task calls live fakes. Nothing is copied: methods run on the real objects, with the real arguments. */
export class LiveClients {
  readonly #submit: Submit;
  readonly #runCallback: RunCallback;
  readonly #onMissing: (member: string) => void;
  readonly #clients = new Map<object, object>();
  /** The substitute that the fake receives for each argument. It is always the same, so that `off(listener)` finds the listener. */
  readonly #arguments = new Map<unknown, unknown>();

  constructor(submit: Submit, runCallback: RunCallback, onMissing: (member: string) => void) {
    this.#onMissing = onMissing;
    this.#submit = submit;
    this.#runCallback = runCallback;
  }

  /** Every call of a method of the fake, or of a nested object such as `prisma.order`, is a step. */
  clientFor(fake: object, label: string): object {
    return this.#memoised(fake, () =>
      typeof fake === 'function'
        ? this.#step(label, undefined, fake)
        : proxyOf(fake, (name, member) => {
            if (!(name in fake || IMPLICIT_MEMBERS.includes(name)))
              this.#onMissing(`${label}.${name}`);
            if (typeof member === 'function') return this.#step(`${label}.${name}`, fake, member);
            return isObject(member) && isNestedFake(member)
              ? this.clientFor(member, `${label}.${name}`)
              : member;
          }),
    );
  }

  /**
   * Wraps a value that a fake returns to a task. Only the async methods of a handle are steps, because it may also be an ordinary record.
   */
  #wrapResult(value: unknown, label: string): unknown {
    if (!isObject(value) || (!this.#clients.has(value) && !isHandle(value))) return value;
    return this.#memoised(value, () =>
      proxyOf(value, (name, member) => {
        if (typeof member !== 'function') return member;
        return isAsyncFunction(member)
          ? this.#step(`${label}(…).${name}`, value, member)
          : member.bind(value);
      }),
    );
  }

  #memoised(object: object, create: () => object): object {
    return getOrCreate(this.#clients, object, () => {
      const client = create();
      this.#arguments.set(client, object);
      return client;
    });
  }

  #step(label: string, self: unknown, method: object): (...args: readonly unknown[]) => unknown {
    return (...args) => {
      const wrappedArgs = args.map((arg) => this.#wrapArgument(arg, label));
      const invoke = () => Reflect.apply(Object(method), self, wrappedArgs);
      if (isAsyncGenerator(method)) return this.#iterator(label, Object(invoke()));
      return this.#submit(label, args, invoke).then((value) => this.#wrapResult(value, label));
    };
  }

  /** Each item of an async generator is a step. */
  #iterator(label: string, generator: object): AsyncIterableIterator<unknown> {
    const iterator = this.clientFor(generator, `${label}(…)`);
    const forward = (name: string) => (value: unknown) => Reflect.get(iterator, name)(value);
    const steps = { next: forward('next'), return: forward('return'), throw: forward('throw') };
    const iterable = { ...steps, [Symbol.asyncIterator]: () => iterable };
    return iterable;
  }

  #wrapArgument(argument: unknown, label: string): unknown {
    if (this.#arguments.has(argument)) return this.#arguments.get(argument);
    if (typeof argument !== 'function') return argument;
    const callback = new Proxy(argument, {
      apply: (_, self, args) => {
        const callbackArgs = args.map((arg) => this.#wrapResult(arg, label));
        return this.#runCallback(() => Reflect.apply(argument, self, callbackArgs), label);
      },
    });
    this.#arguments.set(argument, callback);
    return callback;
  }
}

/** An object whose members pass through a function. A proxy of the object itself could not replace frozen members. */
const proxyOf = (object: object, read: (name: string, member: unknown) => unknown): object =>
  new Proxy(Object.create(Object.getPrototypeOf(object)), {
    get(_, name) {
      const member = Reflect.get(object, name);
      return typeof name === 'symbol' || name in Object.prototype ? member : read(name, member);
    },
    set: (_, name, value) => Reflect.set(object, name, value),
    has: (_, name) => name in object,
    ownKeys: () => Reflect.ownKeys(object),
    getOwnPropertyDescriptor(_, name) {
      const descriptor = Reflect.getOwnPropertyDescriptor(object, name);
      return descriptor && { ...descriptor, configurable: true };
    },
  });
