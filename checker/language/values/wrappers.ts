/** Links the checker's wrapper functions to the user's functions, so that diagnostics can inspect and locate the original. */

const authored = new WeakMap<object, object>();

/** Records that `wrapper` calls `original`, and returns the wrapper. */
export function markAsWrapper<Made extends object>(made: Made, own: object): Made {
  authored.set(made, own);
  return made;
}

/** The user's function behind any number of wrappers. A function that is not a wrapper is returned as it is. */
export function unwrapFunction(made: object): object {
  const own = authored.get(made);
  return own === undefined ? made : unwrapFunction(own);
}
