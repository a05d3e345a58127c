/** Reads the contents of built-in objects that have no fields, such as Maps and buffers, so that changes to them count as hidden state. */

import { types } from 'node:util';
import { crc32 } from 'node:zlib';
import { isCollection } from 'immutable';
import { PROXY_TARGET } from '../../language/values/state-value.ts';

/** Whether reading an object can run any code: it is a Proxy, or the fast engine's view of a collection, which tracks reads like one. */
export const isProxy = (value: unknown): boolean =>
  types.isProxy(value) || (typeof value === 'object' && value !== null && PROXY_TARGET in value);

/** Objects whose contents are in no field, but can be iterated. The names are compared, since Node.js loads some of these classes when they are first used. */
const ITERABLE_TAGS = /^\[object (URLSearchParams|Headers|FormData)\]$/;

/**
 * The contents of an object that are not in its fields: entries, a digest of bytes, or the number of writes to a weak collection. Undefined
 * for an ordinary object.
 */
export function hiddenContents(object: object): readonly unknown[] | undefined {
  // A proxy can return anything, so its contents mean nothing.
  if (isProxy(object)) return [];
  if (
    types.isMap(object) ||
    types.isSet(object) ||
    isCollection(object) ||
    ITERABLE_TAGS.test(tagOf(object))
  )
    return [...(object as Iterable<unknown>)].flat();
  if (types.isWeakMap(object) || types.isWeakSet(object)) return [writesTo(object)];
  if (types.isDate(object)) return [Number(object)];
  if (object instanceof URL) return [String(object)];
  if (!types.isAnyArrayBuffer(object) && !ArrayBuffer.isView(object)) return undefined;
  const buffer = ArrayBuffer.isView(object) ? object.buffer : object;
  // A detached buffer, such as that of a WebAssembly memory that has grown, has no bytes and cannot be read.
  if (buffer.byteLength === 0) return [0];
  // Several small views of Node.js share a buffer.
  const offset = ArrayBuffer.isView(object) ? object.byteOffset : 0;
  return [crc32(new Uint8Array(buffer, offset, object.byteLength))];
}

const tagOf = (object: object): string => Object.prototype.toString.call(object);

/**
 * The number of writes to each WeakMap or WeakSet since it was first seen. Its entries depend on the garbage collector, so they are not
 * used.
 */
const writes = new WeakMap<object, number>();

function writesTo(object: object): number {
  const known = writes.get(object);
  if (known !== undefined) return known;
  writes.set(object, 0);
  const name = types.isWeakMap(object) ? 'set' : 'add';
  const write: unknown = Reflect.get(object, name);
  if (typeof write === 'function')
    Reflect.defineProperty(object, name, {
      value(...args: readonly unknown[]): unknown {
        writes.set(object, writes.get(object)! + 1);
        return Reflect.apply(write, object, args);
      },
    });
  return 0;
}
