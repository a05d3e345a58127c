/**
 * Proxies that report what would otherwise fail silently in a model function: a read of a field that does not exist, a misused method, or a
 * write to the frozen input. They forward every operation to the value, and wrap its parts only when these are read.
 */

import { type Collection, isCollection, isImmutable, isOrdered, isRecord, isSeq } from 'immutable';
import { DynamicVariable } from '../dynamic-variable.ts';
import { describeValue, ignoringErrors } from '../errors.ts';
import { mapChildren } from '../values/map-children.ts';
import { ProcessId } from '../values/process-id.ts';
import { isRising } from '../values/rising.ts';
import { PEEK, PROXY_TARGET } from '../values/state-value.ts';
import { ownFieldCount } from '../values/value.ts';
import type { AnyFunction } from '../values/wrappers.ts';
import { findMisuse, MUST_BE_CALLED } from './misused-methods.ts';
import type { FieldListener, MissingField } from './unknown-field.ts';
import { isWatched, noteMistake } from './watched-run.ts';
import { type WatchedType, watchedTypeOf } from './watched-types.ts';

/** Is told of each call of a method that returns an updated copy of a watched immutable value. */
export const updateListener = new DynamicVariable<
  ((method: string, callee: AnyFunction) => void) | undefined
>(undefined);

/**
 * Returns a function that wraps the arguments of one call, and all their parts, in proxies.
 * @param isDeep whether to also see the parts that methods such as `toString` read themselves, at the cost of copying each collection
 */
export const createFieldWatcher = (listener: FieldListener, isDeep = false) =>
  new Watcher(listener, isDeep).watch;

/** An input whose writes a watched run notices, for a function that no detector wraps. */
export const withWritesWatched = <Input>(input: Input): Input =>
  isWatched() ? createFieldWatcher({})(input) : input;

/** Reports the reads of top-level fields that a plain object lacks. */
export function watchOwnFields<Value extends object>(
  owner: Value,
  report: (field: MissingField) => void,
): Value {
  const get = (_: object, name: string | symbol): unknown => {
    if (name === PROXY_TARGET || name === PEEK) return owner;
    if (isUnknown(owner, name)) report({ kind: 'read', name, owner, callee: get });
    return Reflect.get(owner, name);
  };
  return new Proxy<Value>(owner, { get });
}

// biome-ignore lint/complexity/noBannedTypes: this is what `typeof` narrows to
type Method = Function;

const HANDLER = Symbol('watched');

/** The type is tested first, because comparing a string with a symbol is slow. */
const isInternal = (name: string | symbol): boolean =>
  typeof name === 'symbol' && (name === HANDLER || name === PROXY_TARGET || name === PEEK);

class Watcher {
  readonly listener: FieldListener;
  readonly isDeep: boolean;
  /** By each watched object. Null for an object that the function has made itself, which is not watched. */
  readonly #handlers = new Map<unknown, Watched | null>();
  /** Whether a write to the input has been allowed to succeed. */
  hasWrites = false;

  constructor(listener: FieldListener, isDeep: boolean) {
    this.listener = listener;
    this.isDeep = isDeep;
  }

  readonly watch = <Value>(value: Value): Value => {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof ProcessId || isRising(value)) return value;
    const known = this.#handlerOf(value);
    const handler = known === undefined ? this.#add(value) : known;
    // The proxy behaves like the value.
    return handler ? (handler.proxy as Value) : value;
  };

  /** A proxy is asked for its handler, because making it the key of a map is slow. */
  #handlerOf(value: object): Watched | null | undefined {
    const known = this.#handlers.get(value);
    if (known !== undefined) return known;
    const handler: unknown = memberOf(value, HANDLER);
    return handler instanceof Watched && handler.isProxyOf(this, value) ? handler : undefined;
  }

  #add(value: object): Watched | null {
    const type = watchedTypeOf(value);
    if (type.kind === 'other') return null;
    const handler = new Watched(value, type, this);
    this.#handlers.set(value, handler);
    return handler;
  }

  /** The value behind a proxy. @param isOwn whether any other object is exempt from being watched, like the accumulator of `reduce` */
  unwatch(value: unknown, isOwn = true): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const handler = this.#handlerOf(value);
    if (handler) return this.hasWrites ? this.#withWrites(value) : handler.value;
    if (isOwn) this.#handlers.set(value, null);
    return value;
  }

  readonly #withWrites = (original: unknown): unknown => {
    if (typeof original !== 'object' || original === null) return original;
    if (original instanceof ProcessId || isRising(original)) return original;
    const value = this.#handlerOf(original)?.value ?? original;
    return mapChildren(Reflect.get(value, PROXY_TARGET) ?? value, this.#withWrites);
  };
}

/** The target of the proxy is an empty object, because a proxy of a frozen one could not return proxies of its fields. */
class Watched implements ProxyHandler<object> {
  readonly proxy: object;
  /** After a write that is allowed to succeed, this is a copy. */
  value: object;
  readonly #type: WatchedType;
  readonly #isImmutable: boolean;
  readonly #watcher: Watcher;
  #isFreezing = false;
  #withWatchedParts: object | undefined;
  /** After a corrected listing, the members of the collection, which then take the place of its fields. */
  #contents: object | undefined;

  constructor(value: object, type: WatchedType, watcher: Watcher) {
    this.value = value;
    this.#type = type;
    this.#isImmutable = type.kind === 'record' || type.kind === 'collection';
    this.#watcher = watcher;
    this.proxy = new Proxy(type.kind === 'array' ? [] : Object.create(type.prototype), this);
  }

  isProxyOf(watcher: Watcher, proxy: object): boolean {
    return watcher === this.#watcher && proxy === this.proxy;
  }

  get(_: object, name: string | symbol): unknown {
    const { value } = this;
    const watcher = this.#watcher;
    if (isInternal(name)) return this.#internal(name);
    if (this.#contents && Object.hasOwn(this.#contents, name))
      return watcher.watch(Reflect.get(this.#contents, name));
    const receiver = this.#receiverOf(name);
    const member = receiver === value ? memberOf(value, name) : Reflect.get(value, name, receiver);
    if (member === undefined && !(name in value)) return this.#readMissing(name);
    watcher.listener.onRead?.(value, name, member);
    if (typeof member === 'function')
      return this.#simpleMethod(name, member, receiver) ?? this.#method(String(name), member);
    const isPrivate = typeof name === 'symbol' || (this.#isImmutable && name[0] === '_');
    return isPrivate ? member : watcher.watch(member);
  }

  #internal(name: string | symbol): unknown {
    if (name === HANDLER) return this;
    if (name === PROXY_TARGET) this.#watcher.listener.onRead?.(this.value, name);
    const current = Object(this.#watcher.unwatch(this.proxy));
    return current[name] ?? current;
  }

  #receiverOf(name: string | symbol): object {
    const { runOnProxy } = this.#type;
    if (runOnProxy.size > 0 && runOnProxy.has(name)) return this.proxy;
    const { isDeep, watch } = this.#watcher;
    if (!isDeep || isSeq(this.value)) return this.value;
    this.#withWatchedParts ??= mapChildren(this.value, watch);
    return this.#withWatchedParts;
  }

  #readMissing(name: string | symbol): unknown {
    const { value: owner } = this;
    const { listener } = this.#watcher;
    // Lists may be compared as strings, as `sort` does.
    if (name === Symbol.toPrimitive && isUnordered(owner))
      return function convert(hint: string) {
        const misuse = () => ({
          what: `${describeValue(owner)} as a number`,
          remedy: 'Use its size instead.',
        });
        const isCorrected =
          hint === 'number' &&
          listener.onSuspect?.({
            kind: 'wrong operand',
            name: hint,
            owner,
            misuse,
            callee: convert,
          });
        return isCorrected ? owner.count() : String(owner);
      };
    if (!isUnknown(owner, name)) return undefined;
    return this.#watcher.watch(
      listener.onMissing?.({ kind: 'read', name, owner, callee: this.get }),
    );
  }

  /** The methods that cannot be misused, and return no part of the value. Immutable.js calls them for each comparison. */
  #simpleMethod(name: string | symbol, method: Method, receiver: object): unknown {
    if (typeof name === 'symbol') return undefined;
    if (name === 'constructor' || method === Object.prototype.valueOf) return method;
    if (name !== 'hashCode' && name !== 'equals') return undefined;
    if (!this.#isImmutable || receiver !== this.value) return undefined;
    return (other: unknown) => method.call(this.value, this.#watcher.unwatch(other));
  }

  #method(name: string, method: Method): unknown {
    const { value: owner } = this;
    const watcher = this.#watcher;
    const { listener, watch } = watcher;
    let isCalled = false;
    const call = (...args: readonly unknown[]): unknown => {
      isCalled = true;
      const intended = this.#checkCall(name, args[0], call);
      const receiver = this.#receiverOf(name);
      const unwatched = receiver === owner ? args.map((one) => this.#argument(name, one)) : args;
      let result: unknown = Reflect.apply(method, receiver, unwatched);
      // The original call is still made, because its callback may have effects.
      if (intended) result = Reflect.apply(method, receiver, unwatched.with(0, intended));
      if (updateListener.value && this.#isImmutable && isImmutable(result))
        if (Reflect.get(owner, '__ownerID') === undefined) updateListener.value(name, call);
      return watchResult(name, result, watch);
    };
    if (!MUST_BE_CALLED.has(name) || this.#type.kind === 'record') return call;
    const misuse = () =>
      isCalled ? undefined : { what: `${name} without calling it`, remedy: `Write ${name}().` };
    return listener.onSuspect?.({ kind: 'method read', name, owner, misuse, callee: this.get })
      ? call()
      : call;
  }

  /** @returns the intended first argument, if the call is a misuse that must be corrected */
  #checkCall(method: string, first: unknown, callee: AnyFunction): unknown {
    const { value: owner } = this;
    const { listener } = this.#watcher;
    if (this.#type.kind === 'record' && isRecord(owner)) {
      for (const name of fieldsSetBy(method, first))
        if (!owner.has(name)) listener.onMissing?.({ kind: 'write', name, owner, callee });
      return undefined;
    }
    const found = findMisuse(owner, method, this.#watcher.unwatch(first));
    return (
      found &&
      listener.onSuspect?.({
        kind: 'wrong operand',
        name: method,
        owner,
        misuse: () => found,
        callee,
      }) &&
      found.intended
    );
  }

  /** The argument that the value's own method gets. A callback gets watched items in turn. */
  #argument(method: string, argument: unknown): unknown {
    const watcher = this.#watcher;
    if (typeof argument !== 'function') return watcher.unwatch(argument);
    const isOwn = method === 'reduce' || method === 'reduceRight';
    // A view has faster methods for a callback that takes only the item.
    if (argument.length === 1)
      return (item: unknown) => watcher.unwatch(argument(watcher.watch(item)), isOwn);
    return function (this: unknown, ...items: readonly unknown[]) {
      return watcher.unwatch(Reflect.apply(argument, this, items.map(watcher.watch)), isOwn);
    };
  }

  has(_: object, name: string | symbol): boolean {
    const { value: owner } = this;
    if (name in owner) return true;
    if (isUnknown(owner, name))
      this.#watcher.listener.onMissing?.({ kind: 'existence test', name, owner, callee: this.has });
    return false;
  }

  /** Reports a listing of private fields, unless the function also freezes the object, as a helper that freezes any value does. */
  ownKeys(): (string | symbol)[] {
    const { value: owner } = this;
    if (this.#isImmutable && ownFieldCount(owner) === 0) {
      const misuse = () =>
        this.#isFreezing
          ? undefined
          : {
              what: `the internal fields of a ${owner.constructor.name} of Immutable.js: Object.values, Object.keys, Object.entries, for…in and { ...it } do not give its contents`,
              remedy: 'Use its own methods, such as valueSeq(), keySeq() or toObject().',
            };
      const isCorrected = this.#watcher.listener.onSuspect?.({
        kind: 'listing',
        name: 'ownKeys',
        owner,
        misuse,
        callee: this.ownKeys,
      });
      this.#contents = isCorrected && isCollection(owner) ? owner.toObject() : undefined;
    }
    return Reflect.ownKeys(this.#contents ?? owner);
  }

  getOwnPropertyDescriptor(target: object, name: string | symbol): PropertyDescriptor | undefined {
    if (!Object.isExtensible(target)) return Reflect.getOwnPropertyDescriptor(target, name);
    const field = Reflect.getOwnPropertyDescriptor(this.#contents ?? this.value, name);
    if (field === undefined) return undefined;
    // A getter runs only when it is read, because it may throw, as `now` does in a role without a clock.
    if (field.get) return { ...field, get: () => this.get(target, name), configurable: true };
    const value = this.#isImmutable
      ? this.get(target, name)
      : this.#watcher.watch(memberOf(this.value, name));
    // The only field that the target has is the length of an array.
    const configurable = !Object.hasOwn(target, name);
    return { value, enumerable: field.enumerable === true, writable: true, configurable };
  }

  isExtensible(target: object): boolean {
    this.#isFreezing = true;
    return Object.isExtensible(target);
  }

  /** From now on the language requires the target to have the same fields as the proxy. */
  preventExtensions(target: object): boolean {
    this.#isFreezing = true;
    for (const name of Reflect.ownKeys(this.value))
      Reflect.defineProperty(target, name, this.getOwnPropertyDescriptor(target, name)!);
    return Reflect.preventExtensions(target);
  }

  set(_: object, name: string | symbol, item: unknown, receiver: object): boolean {
    return this.#write((value) =>
      Reflect.set(value, name, item, receiver === this.proxy ? value : receiver),
    );
  }

  deleteProperty(_: object, name: string | symbol): boolean {
    return this.#write((value) => Reflect.deleteProperty(value, name));
  }

  defineProperty(target: object, name: string | symbol, field: PropertyDescriptor): boolean {
    if (!Object.isExtensible(target)) return Reflect.defineProperty(target, name, field);
    return this.#write((value) => Reflect.defineProperty(value, name, field));
  }

  /** A view throws where a frozen object returns false. Immutable.js refuses writes without Holds too, so those are left alone. */
  #write(write: (value: object) => boolean): boolean {
    if (ignoringErrors(() => write(this.value))) return true;
    if (this.#isImmutable || !noteMistake('write', LOST_WRITE)) return false;
    this.value = Array.isArray(this.value) ? [...this.value] : { ...this.value };
    this.#watcher.hasWrites = true;
    return write(this.value);
  }
}

/** Unlike `Reflect.get`, this read is cached by V8. */
const memberOf = (owner: object, name: string | symbol): unknown =>
  // Any object can be indexed.
  (owner as Record<string | symbol, unknown>)[name];

const isUnordered = (value: object): value is Collection<unknown, unknown> =>
  isCollection(value) && !isOrdered(value);

const LOST_WRITE =
  'mutates its input. The input is frozen, so the write fails, but a catch or a library hides that. Copy every object that you change, and return the new value.';

/** The fields that a call of a Record method would set. */
function fieldsSetBy(method: string, first: unknown): readonly string[] {
  if (method === 'set' || method === 'update') return typeof first === 'string' ? [first] : [];
  return method === 'merge' && !isImmutable(first) ? Object.keys(Object(first)) : [];
}

function watchResult(method: string, result: unknown, watch: Watcher['watch']): unknown {
  // These methods return an iterator.
  if (ITERATOR_METHODS.has(method)) return watchItems(result as Iterable<unknown>, watch);
  // Like any dictionary, these may lack a key.
  if (method === 'toObject') return mapChildren(Object(result), watch);
  return method === 'toJS' ? result : watch(result);
}

function* watchItems(items: Iterable<unknown>, watch: (child: unknown) => unknown) {
  for (const item of items) yield watch(item);
}

/** Methods of arrays and collections that return an iterator. */
const ITERATOR_METHODS: ReadonlySet<string> = new Set(
  'entries values keys __iterator Symbol(Symbol.iterator)'.split(' '),
);

/** Names that Immutable.js, the language and test libraries probe to find out what a value is. */
const PROBED =
  /^([_@$].*|then|next|get|includes|isSu[bp]\w+|toJ\w+|equals|hashCode|valueOf|constructor|inspect|nodeType|asymmetricMatch)$/;

/** The same for objects that are neither collections nor arrays. */
const PROBED_ON_OBJECTS = /^(size|length)$/;

/** Whether an object lacks a field that correct code would not read. */
function isUnknown(owner: object, name: string | symbol): name is string {
  if (typeof name !== 'string' || name in owner || PROBED.test(name)) return false;
  // An array may be read outside its range, as in `log[log.length - 1]`, or at an index that is missing.
  if (Array.isArray(owner)) return !/^(-?[\d.]+|NaN|-?Infinity|undefined|null)$/.test(name);
  return isCollection(owner) || !PROBED_ON_OBJECTS.test(name);
}
