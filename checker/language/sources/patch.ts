/**
 * Patches global functions so that they behave differently only while Holds runs the code under test. The virtual clock, the seeded random
 * numbers and the async runtime are installed with it.
 */

import { shared } from './shared.ts';

/** The behaviour of a patched function while Holds runs code. */
export type GlobalReplacement<Runtime> = (runtime: Runtime, ...args: readonly unknown[]) => unknown;

/** A replacement that gets the receiver, and can call the original function. */
type Wrapper<Runtime> = (runtime: Runtime, call: InterceptedCall) => unknown;

export interface InterceptedCall {
  readonly self: unknown;
  readonly args: readonly unknown[];
  readonly original: (...args: readonly unknown[]) => unknown;
}

/** Marks the functions that Holds has installed, for all copies of this module that have the same global object. */
export const REPLACED = shared('holds.replaced', () => Symbol('replaced'));

/** The property of an installed function or proxy that holds the original. */
export const ORIGINAL = Symbol.for('holds.original');

/** Jest gives each test file its own global object and its own Holds, but all share the modules of Node.js. Each takes them over in turn. */
export const originalOf = <Value>(current: Value): Value =>
  Object.hasOwn(Object(current), ORIGINAL) ? Reflect.get(Object(current), ORIGINAL) : current;

export const isReplaced = (value: unknown): boolean =>
  typeof value === 'function' && REPLACED in value;

/** For some installed functions, a test that may throw before they call the original. It reaches the modules that have saved them. */
export const beforeRealCall = new WeakMap<object, () => void>();

/** Creates the patching functions for one runtime. @param currentRuntime returns undefined unless Holds is running code */
export function patcherFor<Runtime>(currentRuntime: () => Runtime | undefined) {
  /** Replaces methods of an object while Holds runs code. At other times they behave as before. */
  function replaceIn(
    object: object,
    replacements: Readonly<Record<string, GlobalReplacement<Runtime>>>,
  ): void {
    for (const [name, replacement] of Object.entries(replacements))
      wrapMethod(object, name, (runtime, { args }) => replacement(runtime, ...args));
  }

  /** Wraps one method of an object while Holds runs code. Wrapping it again has no effect. */
  function wrapMethod(object: object, name: PropertyKey, wrapper: Wrapper<Runtime>): void {
    const current: unknown = Reflect.get(object, name);
    if (isReplaced(current)) return;
    const real = originalOf(current);
    const value = function (this: unknown, ...args: readonly unknown[]) {
      const original = (...forwardedArgs: readonly unknown[]) =>
        typeof real === 'function' ? Reflect.apply(real, this, forwardedArgs) : undefined;
      const runtime = currentRuntime();
      if (runtime) return wrapper(runtime, { self: this, args, original });
      beforeRealCall.get(value)?.();
      return original(...args);
    };
    // Some functions have properties, such as `realpath.native` and `util.promisify.custom`.
    const { prototype: _, ...properties } = Object.getOwnPropertyDescriptors(real ?? {});
    const marks = { [REPLACED]: { value: true }, [ORIGINAL]: { value: real } };
    Object.defineProperties(value, { ...properties, ...marks });
    Reflect.defineProperty(object, name, { value, configurable: true, writable: true });
  }

  /** Replaces the value of a read-only property while Holds runs code. */
  function replaceProperty(
    object: object,
    name: string,
    virtual: GlobalReplacement<Runtime>,
  ): void {
    const { get: real } = Reflect.getOwnPropertyDescriptor(object, name) ?? {};
    if (isReplaced(real)) return;
    const value: unknown = Reflect.get(object, name);
    const get = () => {
      const runtime = currentRuntime();
      if (runtime !== undefined) return virtual(runtime);
      return real === undefined ? value : real.call(object);
    };
    Object.assign(get, { [REPLACED]: true });
    Reflect.defineProperty(object, name, { get, configurable: true });
  }

  return { replaceIn, wrapMethod, replaceProperty };
}
