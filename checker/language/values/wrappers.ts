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

const definitions = new WeakMap<object, object>();

/**
 * Records the user's arguments from which the checker has made an object, and returns the object. They stand for it in the digests of
 * `results.json`, which must not depend on the checker's code. A change to their arrangement would change those digests.
 */
export function definedBy<Made extends object>(made: Made, definition: object): Made {
  definitions.set(made, definition);
  return made;
}

/** The definition of an object that the checker has made, or the function behind a wrapper. Any other object is returned as it is. */
export function userDefinitionOf(made: object): object {
  const source = definitions.get(made) ?? originals.get(made);
  return source === undefined ? made : userDefinitionOf(source);
}
