/** Links the checker's wrapper functions to the user's functions, so that diagnostics can inspect and locate the original. */

export type AnyFunction = (...args: never[]) => unknown;

const originals = new WeakMap<object, object>();

/** Records that `wrapper` calls `original`, and returns the wrapper. */
export function markAsWrapper<Wrapper extends object>(wrapper: Wrapper, original: object): Wrapper {
  originals.set(wrapper, original);
  return wrapper;
}

/** Like `markAsWrapper`, and gives the wrapper the type of the function that it calls. */
export const asWrapperOf = <Fn extends AnyFunction>(fn: Fn, wrapper: AnyFunction): Fn =>
  // The wrapper takes and returns what the function does.
  markAsWrapper(wrapper, fn) as Fn;

/** The user's function behind any number of wrappers. A function that is not a wrapper is returned as it is. */
export function unwrapFunction(wrapper: object): object {
  const original = originals.get(wrapper);
  return original === undefined ? wrapper : unwrapFunction(original);
}
