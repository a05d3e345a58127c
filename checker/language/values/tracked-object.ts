import { fromKeys, getOrCreate } from '../collections.ts';
import { PROXY_TARGET } from './proxy-target.ts';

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

  get(target: object, name: string | symbol): unknown {
    if (this.#isField(name)) return this.valueOf(name);
    if (name === PROXY_TARGET) return fromKeys(this.names, (field) => this.valueOf(field));
    return Reflect.get(target, name);
  }

  has(_: object, name: string | symbol): boolean {
    return this.#isField(name) || Reflect.has(Object.prototype, name);
  }

  ownKeys(): string[] {
    return [...this.names];
  }

  /** A real state is frozen, and a proxy may say so only of the fields that its target has. */
  getOwnPropertyDescriptor(target: object, name: string | symbol): PropertyDescriptor | undefined {
    if (!this.#isField(name)) return undefined;
    const value = this.valueOf(name);
    const field = { value, writable: false, enumerable: true, configurable: false };
    Object.defineProperty(target, name, field);
    return field;
  }

  preventExtensions(target: object): boolean {
    for (const name of this.names) this.getOwnPropertyDescriptor(target, name);
    return Reflect.preventExtensions(target);
  }

  isExtensible(target: object): boolean {
    return !this.preventExtensions(target);
  }

  set(_: object, name: string | symbol, value: unknown, receiver: object): boolean {
    // An object that inherits from a state may get fields of its own.
    if (!this.#isField(name) && Object.isExtensible(receiver))
      return Reflect.set({}, name, value, receiver);
    throw new TypeError(`Cannot assign to read only property '${String(name)}' of a state`);
  }

  defineProperty(target: object, name: string | symbol, field: PropertyDescriptor): boolean {
    if (!Object.isExtensible(target)) return Reflect.defineProperty(target, name, field);
    throw new TypeError(`Cannot define property ${String(name)} of a state`);
  }

  deleteProperty(_: object, name: string | symbol): never {
    throw new TypeError(`Cannot delete property '${String(name)}' of a state`);
  }

  #isField(name: string | symbol): name is string {
    return typeof name === 'string' && this.hasField(name);
  }
}

/** A Set of names, or a Map that has them as keys. */
interface Names {
  has(name: string): boolean;
  keys(): Iterable<string>;
}

/** A view of a frozen plain object, which computes each field when it is first used. */
export const lazyObject = (names: Names, compute: (name: string) => unknown): object =>
  new Proxy({}, new LazyObject(names, compute));

class LazyObject extends TrackedObject {
  readonly #names: Names;
  readonly #compute: (name: string) => unknown;

  constructor(names: Names, compute: (name: string) => unknown) {
    super();
    this.#names = names;
    this.#compute = compute;
  }

  protected override get names(): readonly string[] {
    return [...this.#names.keys()];
  }

  protected override hasField(name: string): boolean {
    return this.#names.has(name);
  }

  protected override valueOf(name: string): unknown {
    return this.cached(name, () => this.#compute(name));
  }
}
