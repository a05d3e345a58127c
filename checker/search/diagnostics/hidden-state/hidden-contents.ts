/** Reads the contents of built-in objects that have no fields, such as Maps and buffers, so that changes to them count as hidden state. */

import { types } from 'node:util';
import { crc32 } from 'node:zlib';
import { isCollection } from 'immutable';

export const { isProxy } = types;

/** Objects whose contents are in no field, but can be iterated. The names are compared, since Node.js loads some of these classes when they are first used. */
const ITERATED = /^\[object (URLSearchParams|Headers|FormData)\]$/;

/**
 * The contents of an object that are not in its fields: entries, a digest of bytes, or the number of writes to a weak collection. Undefined
 * for an ordinary object.
 */
export function hiddenContents(one: object): readonly unknown[] | undefined {
  // A proxy can return anything, so its contents mean nothing.
  if (isProxy(one)) return [];
  if (types.isMap(one) || types.isSet(one) || isCollection(one) || ITERATED.test(tagOf(one)))
    return [...(one as Iterable<unknown>)].flat();
  if (types.isWeakMap(one) || types.isWeakSet(one)) return [writesTo(one)];
  if (types.isDate(one)) return [Number(one)];
  if (one instanceof URL) return [String(one)];
  if (!types.isAnyArrayBuffer(one) && !ArrayBuffer.isView(one)) return undefined;
  const buffer = ArrayBuffer.isView(one) ? one.buffer : one;
  // A detached buffer, such as that of a WebAssembly memory that has grown, has no bytes and cannot be read.
  if (buffer.byteLength === 0) return [0];
  // Several small views of Node.js share a buffer.
  const offset = ArrayBuffer.isView(one) ? one.byteOffset : 0;
  return [crc32(new Uint8Array(buffer, offset, one.byteLength))];
}

const tagOf = (one: object): string => Object.prototype.toString.call(one);

/**
 * The number of writes to each WeakMap or WeakSet since it was first seen. Its entries depend on the garbage collector, so they are not
 * used.
 */
const writes = new WeakMap<object, number>();

function writesTo(one: object): number {
  const known = writes.get(one);
  if (known !== undefined) return known;
  writes.set(one, 0);
  const name = types.isWeakMap(one) ? 'set' : 'add';
  const write: unknown = Reflect.get(one, name);
  if (typeof write === 'function')
    Reflect.defineProperty(one, name, {
      value(...given: readonly unknown[]): unknown {
        writes.set(one, writes.get(one)! + 1);
        return Reflect.apply(write, one, given);
      },
    });
  return 0;
}
