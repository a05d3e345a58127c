const GENERATION_SIZE = 1 << 16;

/**
 * A cache of bounded size for replays and bundles. It approximates LRU with two generations, and drops the older one when the younger is
 * full.
 */
export class RecentCache<Value> {
  #young = new Map<string, Value>();
  #old = new Map<string, Value>();

  get(key: string): Value | undefined {
    const young = this.#young.get(key);
    if (young !== undefined) return young;
    const old = this.#old.get(key);
    return old === undefined ? undefined : this.set(key, old);
  }

  /** Stores a value and returns it. */
  set(key: string, value: Value): Value {
    if (this.#young.size >= GENERATION_SIZE) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(key, value);
    return value;
  }
}
