import { currentRuntime } from '../../runtime/runtime.ts';

/** A replaced method. `original` calls the real one with the same receiver. */
type Replacement<Self> = (
  self: Self,
  args: readonly unknown[],
  original: (...args: readonly unknown[]) => unknown,
) => unknown;

/** Replaces methods of Node.js for the code of one check. Other code in the process keeps the real ones. */
export class ReplacedMethods {
  readonly #undo: (() => void)[] = [];

  replace<Self extends object>(object: Self, name: string, replacement: Replacement<Self>): void {
    const descriptor = Reflect.getOwnPropertyDescriptor(object, name);
    const real: unknown = Reflect.get(object, name);
    if (typeof real !== 'function') return;
    const value = function (this: Self, ...args: readonly unknown[]) {
      const original = (...forwarded: readonly unknown[]) => Reflect.apply(real, this, forwarded);
      return currentRuntime()?.live ? replacement(this, args, original) : original(...args);
    };
    Reflect.defineProperty(object, name, { value, configurable: true, writable: true });
    this.#undo.unshift(() =>
      descriptor
        ? Reflect.defineProperty(object, name, descriptor)
        : Reflect.deleteProperty(object, name),
    );
  }

  /** Calls `reject` when the code assigns this property to an object of a class. */
  guard(prototype: object, name: string, reject: () => never): void {
    const set = function (this: object, value: unknown) {
      if (currentRuntime()?.live) reject();
      Reflect.defineProperty(this, name, { value, configurable: true, writable: true });
    };
    Reflect.defineProperty(prototype, name, { set, configurable: true });
    this.#undo.unshift(() => Reflect.deleteProperty(prototype, name));
  }

  restore(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }
}
