const authored = new WeakMap<object, object>();

/** Remembers for a function that the checker made which function of the author it calls. */
export function markAsWrapper<Made extends object>(made: Made, own: object): Made {
  authored.set(made, own);
  return made;
}

/** The function of the author that a function calls: itself, if the checker did not make it. */
export function unwrapFunction(made: object): object {
  const own = authored.get(made);
  return own === undefined ? made : unwrapFunction(own);
}
