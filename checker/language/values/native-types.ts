/** Recognises the built-in objects in data from real systems. `instanceof` would miss those of another realm, as under Jest. */

import { isPlain } from './canonical-key.ts';

const hasTag = (value: unknown, tag: string): boolean =>
  typeof value === 'object' && !isPlain(value) && Object.prototype.toString.call(value) === tag;

export const isDate = (value: unknown): value is Date => hasTag(value, '[object Date]');

/** Whether a value is a `Uint8Array`, which a `Buffer` is too. */
export const isBytes = (value: unknown): value is Uint8Array =>
  hasTag(value, '[object Uint8Array]');

export const isNativeMap = (value: unknown): value is ReadonlyMap<unknown, unknown> =>
  hasTag(value, '[object Map]');

export const isNativeSet = (value: unknown): value is ReadonlySet<unknown> =>
  hasTag(value, '[object Set]');
