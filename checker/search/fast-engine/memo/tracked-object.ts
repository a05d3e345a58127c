import { fromKeys, getOrCreate } from '../../../language/collections.ts';
import { PROXY_TARGET } from '../../../language/values/state-value.ts';

/**
 * The base class of the proxies that model functions receive in place of a state. Each field is computed on access and recorded as read, so
 * that the call can be memoised by what it read. A single handler serves a whole call, because creating getters or closures would cost more
 * than the call.
 */
export abstract class TrackedObject implements ProxyHandler<object> {
  #values: Map<string, unknown> | undefined;

  protected abstract get names(): readonly string[];
  protected abstract hasField(name: string): boolean;
  /** Called only for names that satisfy `hasField`. */
  protected abstract valueOf(name: string): unknown;

  /** Caches a computed field, so that reading it twice gives the same object. */
  protected cached(name: string, compute: () => unknown): unknown {
    this.#values ??= new Map();
    return getOrCreate(this.#values, name, compute);
  }

  get(_: object, name: string | symbol): unknown {
    if (this.#isField(name)) return this.valueOf(name);
    if (name === PROXY_TARGET) return fromKeys(this.names, (field) => this.valueOf(field));
    return Reflect.get(Object.prototype, name);
  }

  has(_: object, name: string | symbol): boolean {
    return this.#isField(name) || Reflect.has(Object.prototype, name);
  }

  ownKeys(): string[] {
    return [...this.names];
  }

  getOwnPropertyDescriptor(_: object, name: string | symbol): PropertyDescriptor | undefined {
    if (!this.#isField(name)) return undefined;
    const value = this.valueOf(name);
    return { enumerable: true, configurable: true, writable: false, value };
  }

  set(_: object, name: string | symbol): never {
    throw new TypeError(`Cannot assign to read only property '${String(name)}' of a state`);
  }

  defineProperty(_: object, name: string | symbol): never {
    throw new TypeError(`Cannot define property ${String(name)} of a state`);
  }

  deleteProperty(_: object, name: string | symbol): never {
    throw new TypeError(`Cannot delete property '${String(name)}' of a state`);
  }

  #isField(name: string | symbol): name is string {
    return typeof name === 'string' && this.hasField(name);
  }
}
