/** Records what an action of a state-machine model learns from the state, in a form that can be read again from a later state. */

import { getIn, isImmutable, isIndexed, isRecord, List } from 'immutable';
import { canonicalJson } from '../../../language/values/canonical.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { keyedAccess } from '../../../language/values/keyed-methods.ts';
import type { ModelState } from '../../semantics/transition-system.ts';

/** One read of an action, such as an entry, its presence, or the size of a collection. */
export interface Read {
  /** The keys that lead from the state to the value on which it depends. */
  readonly keys: readonly unknown[];
  /** Its result in a state. It may throw if the value no longer exists there. */
  readonly resultIn: (state: ModelState) => unknown;
}

const isContainer = (value: unknown): value is object =>
  isPlain(value) || Array.isArray(value) || isImmutable(value);

/** Whether a key names an entry, present or absent. Immutable.js recognises its own types by keys that start with `@@`. */
const isDataKey = (owner: object, name: string | symbol): boolean =>
  typeof name === 'string' &&
  (Object.hasOwn(owner, name) || !(name in owner || name.startsWith('@@')));

/** Whether a method deletes an item of a list, after which an index no longer names the same item. */
const shiftsItems = (target: object, method: string | symbol): boolean =>
  isIndexed(target) && (method === 'delete' || method === 'remove');

/** A read that continues from the result of another. */
const derive = (
  parent: Read,
  keys: readonly unknown[],
  next: (value: object) => unknown,
): Read => ({
  keys: [...parent.keys, ...keys],
  resultIn: (state) => next(Object(parent.resultIn(state))),
});

export class ReadRecorder {
  readonly reads = new Set<Read>();

  /** For each proxy, the read of its presence, whose keys say where it came from. */
  readonly #origins = new Map<unknown, Read>();

  /** Wraps a state in proxies that add to `reads`. */
  trackState(state: ModelState): object {
    return this.#trackPlain(state, { keys: [], resultIn: (whole) => whole });
  }

  /** Counts the values that an action's changes copy to another place as read, but not those that they leave in place. */
  noteCopies(changes: object, parentKeys: readonly unknown[] = []): void {
    for (const [name, value] of Object.entries(changes))
      this.#noteCopy(value, [...parentKeys, name]);
  }

  /** @param keys the place to which the value is written */
  #noteCopy(value: unknown, keys: readonly unknown[]): void {
    const origin = this.#origins.get(value);
    if (origin && List(origin.keys).equals(List(keys))) this.reads.delete(origin);
    else if (!origin && (isPlain(value) || Array.isArray(value))) this.noteCopies(value, keys);
    else canonicalJson(value);
  }

  #track(value: unknown, read: Read): unknown {
    if (!isContainer(value)) {
      this.reads.add(read);
      return value;
    }
    const proxy = isImmutable(value)
      ? this.#trackImmutable(value, read)
      : this.#trackPlain(value, read);
    const presence: Read = { ...read, resultIn: (state) => isContainer(read.resultIn(state)) };
    this.#origins.set(proxy, presence);
    // No trap notices a test for the presence of an entry, as in `if (rows.get(id))`.
    if (read.keys.length > 1) this.reads.add(presence);
    return proxy;
  }

  /** A spread of the state is no read of its fields, since it mostly carries them over. */
  #trackPlain(value: object, read: Read): object {
    let copied = new Set<string | symbol>();
    const notePresence = (name: string | symbol) => {
      if (isDataKey(value, name) && !Array.isArray(value) && !copied.has(name))
        this.reads.add(derive(read, [name], (owner) => Object.hasOwn(owner, name)));
    };
    // A proxy cannot replace the fields of a frozen target.
    return new Proxy<object>(Array.isArray(value) ? [...value] : { ...value }, {
      ownKeys: (target) => {
        if (read.keys.length > 0) this.reads.add(read);
        copied = new Set(Reflect.ownKeys(target));
        return [...copied];
      },
      has: (target, name) => {
        notePresence(name);
        return name in target;
      },
      getOwnPropertyDescriptor: (target, name) => {
        notePresence(name);
        return Reflect.getOwnPropertyDescriptor(target, name);
      },
      get: (target, name) => {
        if (name === 'with' && Array.isArray(target))
          return (index: number, item: unknown) => this.#replaceItem(target, index, item, read);
        const get = (owner: object): unknown => Reflect.get(owner, name);
        if (!isDataKey(target, name) || copied.delete(name)) return get(target);
        const keys = name === 'length' && Array.isArray(target) ? [] : [name];
        return this.#track(get(target), derive(read, keys, get));
      },
    });
  }

  /** `array.with(index, item)` reads the new item. The others count only if the action reads them from the result. */
  #replaceItem(array: object, index: number, item: unknown, read: Read): unknown {
    const replace = (owner: object): unknown => Array.prototype.with.call(owner, index, item);
    canonicalJson(item);
    return this.#track(replace(array), derive(read, [], replace));
  }

  #trackImmutable(value: object, read: Read): object {
    return new Proxy(Object.create(value), {
      get: (_, name) => {
        const get = (owner: object): unknown => Reflect.get(owner, name);
        const member = get(value);
        if (typeof member === 'function' && name !== 'constructor')
          return (...args: readonly unknown[]) => this.#call(value, name, args, read);
        if (isRecord(value) && value.has(String(name)))
          return this.#track(member, derive(read, [name], get));
        this.reads.add(name === 'size' ? derive(read, [], get) : read);
        return member;
      },
    });
  }

  #call(target: object, method: string | symbol, args: readonly unknown[], read: Read): unknown {
    const call = (owner: object): unknown => Reflect.apply(Reflect.get(owner, method), owner, args);
    const result = call(target);
    const { access, keys = [] } = keyedAccess(target, String(method), args) ?? {};
    if (access === 'get' || access === 'has') return this.#track(result, derive(read, keys, call));
    if (access === 'update')
      this.reads.add(derive(read, keys, (owner) => getIn(owner, List(keys))));
    if (access !== undefined && !shiftsItems(target, method)) {
      this.#noteCopy(getIn(Object(result), List(keys)), [...read.keys, ...keys]);
      // The other entries count only if the action reads them from the result.
      return this.#track(result, derive(read, [], call));
    }
    // A callback or a lazy result may reveal more than can be compared.
    const isOpaque = typeof result === 'object' || args.some((arg) => typeof arg === 'function');
    this.reads.add(isOpaque ? read : derive(read, [], call));
    return result;
  }
}
