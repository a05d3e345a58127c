/** Reads and recreates the contents of built-in objects, such as Maps, Dates and errors, so that snapshots can copy them. */

import { pairsOf } from '../../../language/collections.ts';
import { abortSearch } from '../../runtime/runtime.ts';
import { abortSignal } from './abort-signal.ts';
import { request } from './request.ts';

/** A kind of built-in object, whose contents are not in its properties. */
export interface Kind<Instance extends object = object> {
  matches(object: object): boolean;
  /** The contents, as a flat list. */
  read(object: Instance): readonly unknown[];
  /** A new object. Without `fill`, it has the given contents; with `fill`, it is empty. */
  create(contents: readonly unknown[]): Instance;
  /** Replaces the contents. */
  fill?(object: Instance, contents: readonly unknown[]): void;
  /** The own keys that are not part of the contents. By default, all are. */
  keys?(object: Instance): readonly (string | symbol)[];
}

/** Unlike `instanceof`, a tag also recognises objects from another realm, such as those of Node.js in a Jest test. */
const hasTag = (object: object, tag: string): boolean =>
  Object.prototype.toString.call(object) === `[object ${tag}]`;

const withoutStack = (error: object) => Reflect.ownKeys(error).filter((key) => key !== 'stack');

const noKeys = () => [];

/** Stands for an element that a sparse array lacks. */
const HOLE = Symbol.for('holds.hole');

const array: Kind<unknown[]> = {
  matches: Array.isArray,
  read: (items) =>
    Array.from({ length: items.length }, (_, index) => (index in items ? items[index] : HOLE)),
  create: () => [],
  fill(items, contents) {
    items.length = 0;
    items.length = contents.length;
    for (const [index, item] of contents.entries()) if (item !== HOLE) items[index] = item;
  },
  keys(items) {
    // Indices come first, and `length` is the oldest of the other keys.
    const keys = Reflect.ownKeys(items);
    return keys.slice(keys.lastIndexOf('length') + 1);
  },
};

// The methods of the prototype are used, because a subclass may override them.
const map: Kind<Map<unknown, unknown>> = {
  matches: (object) => object instanceof Map,
  read: (entries) => [...Map.prototype.entries.call(entries)].flat(),
  create: () => new Map(),
  fill(entries, contents) {
    Map.prototype.clear.call(entries);
    for (const [key, item] of pairsOf(contents)) Map.prototype.set.call(entries, key, item);
  },
};

const set: Kind<Set<unknown>> = {
  matches: (object) => object instanceof Set,
  read: (items) => [...Set.prototype.values.call(items)],
  create: () => new Set(),
  fill(items, contents) {
    Set.prototype.clear.call(items);
    for (const item of contents) Set.prototype.add.call(items, item);
  },
};

const date: Kind<Date> = {
  matches: (object) => hasTag(object, 'Date'),
  read: (instance) => [instance.getTime()],
  create: () => new Date(0),
  fill: (instance, [time]) => void Date.prototype.setTime.call(instance, Number(time)),
};

const domException: Kind<DOMException> = {
  matches: (object) => hasTag(object, 'DOMException'),
  read: ({ message, name }) => [message, name],
  create: ([message, name]) => withFixedStack(new DOMException(String(message), String(name))),
  keys: (error) => withoutStack(error).filter((key) => typeof key === 'string'),
};

/** A stack depends on the installation, so it is no part of a snapshot. */
const error: Kind<Error> = {
  matches: (object) => object instanceof Error || hasTag(object, 'Error'),
  read: () => [],
  create: () => withFixedStack(new Error()),
  keys: withoutStack,
};

const withFixedStack = <Thrown extends Error>(thrown: Thrown): Thrown =>
  Object.defineProperty(thrown, 'stack', {
    get(this: Error) {
      return `${this.name}: ${this.message}`;
    },
    set(this: Error, value: unknown) {
      Object.defineProperty(this, 'stack', { value, writable: true });
    },
    configurable: true,
  });

const regExp: Kind<RegExp> = {
  matches: (object) => hasTag(object, 'RegExp'),
  read: ({ source, flags }) => [source, flags],
  create: ([source, flags]) => new RegExp(String(source), String(flags)),
};

const hexOf = (bytes: Uint8Array): string =>
  typeof Buffer === 'function'
    ? Buffer.from(bytes).toString('hex')
    : Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

const bytesOf = (hex: string): Uint8Array<ArrayBuffer> =>
  typeof Buffer === 'function'
    ? new Uint8Array(Buffer.from(hex, 'hex'))
    : Uint8Array.from(hex.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16));

const typedArray: Kind<ArrayBufferView> = {
  matches: ArrayBuffer.isView,
  read: (view) => [
    hexOf(new Uint8Array(view.buffer, view.byteOffset, view.byteLength)),
    Reflect.get(view, Symbol.toStringTag),
  ],
  create: ([hex, type]) => new (Reflect.get(globalThis, String(type)))(bytesOf(String(hex)).buffer),
  keys: noKeys,
};

const arrayBuffer: Kind<ArrayBuffer> = {
  matches: (object) => hasTag(object, 'ArrayBuffer'),
  read: (buffer) => [hexOf(new Uint8Array(buffer))],
  create: ([hex]) => bytesOf(String(hex)).buffer,
};

/** A class whose constructor accepts what `toString` returns. */
const stringBased = (name: 'URL' | 'URLSearchParams'): Kind => ({
  matches: (object) => hasTag(object, name),
  read: (object) => [String(object)],
  create: ([text]) => new globalThis[name](String(text)),
  keys: noKeys,
});

const headers: Kind<Headers> = {
  matches: (object) => hasTag(object, 'Headers'),
  read: (all) => [...all].flat(),
  create: (contents) => new Headers(pairsOf(contents.map(String))),
  keys: noKeys,
};

/** The handle of a virtual timer has only private fields. That of a real timer does not match, and is rejected. */
const timer: Kind = {
  matches: (object) => 'hasRef' in object && Reflect.ownKeys(object).length === 0,
  read: () => [],
  create: () => Object.create(EXPIRED_TIMER),
};

function self(this: object): object {
  return this;
}

/** A fake with pending timers is replayed, so only the handles of timers that are over are ever restored. */
const EXPIRED_TIMER = {
  ref: self,
  unref: self,
  close: self,
  hasRef: () => false,
  refresh: () =>
    abortSearch(
      'a fake calls refresh() on a timer that is over, which Holds cannot restore. Call setTimeout again instead.',
    ),
};

const KIND_TABLE = {
  Array: array,
  Map: map,
  Set: set,
  Date: date,
  DOMException: domException,
  Error: error,
  RegExp: regExp,
  TypedArray: typedArray,
  ArrayBuffer: arrayBuffer,
  URL: stringBased('URL'),
  URLSearchParams: stringBased('URLSearchParams'),
  Headers: headers,
  AbortSignal: abortSignal,
  Request: request,
  Timer: timer,
};

export type KindName = keyof typeof KIND_TABLE;

export const KINDS: Readonly<Record<KindName, Kind>> = KIND_TABLE;

// These are the keys of the table.
const NAMES = Object.keys(KINDS) as readonly KindName[];

/** Undefined for an ordinary object. */
export const kindOf = (object: object): KindName | undefined =>
  Object.getPrototypeOf(object) === Object.prototype
    ? undefined
    : NAMES.find((name) => KINDS[name].matches(object));

/** The keys of the properties that a snapshot stores. */
export const keysOf = (object: object, kind: KindName | undefined): readonly (string | symbol)[] =>
  (kind && KINDS[kind].keys?.(object)) ?? Reflect.ownKeys(object);

/** Returns a function that puts back the present contents and properties of an object, without copying their values. */
export function checkpoint(object: object): () => void {
  const kind = kindOf(object);
  const contents = kind && KINDS[kind].read(object);
  const properties = keysOf(object, kind).map(
    (key) => [key, Reflect.getOwnPropertyDescriptor(object, key)!] as const,
  );
  return () => {
    clearProperties(object, kind);
    if (kind && contents) KINDS[kind].fill?.(object, contents);
    for (const [key, descriptor] of properties) Reflect.defineProperty(object, key, descriptor);
  };
}

export function clearProperties(object: object, kind: KindName | undefined): void {
  for (const key of keysOf(object, kind)) Reflect.deleteProperty(object, key);
}
