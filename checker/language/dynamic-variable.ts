/**
 * A dynamically scoped variable. It carries a setting or a listener past the user's code, which stands between the checker's call and the
 * API function that needs it.
 */
export class DynamicVariable<Value> {
  #value: Value;

  /** @param initial the value outside of `with` */
  constructor(initial: Value) {
    this.#value = initial;
  }

  get value(): Value {
    return this.#value;
  }

  /** Runs synchronous code with another value, and restores the previous one even if that code throws. */
  with<Result>(value: Value, run: () => Result): Result {
    const previous = this.#value;
    this.#value = value;
    try {
      return run();
    } finally {
      this.#value = previous;
    }
  }
}
