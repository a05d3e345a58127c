/** Classifies the values that `watch-fields.ts` wraps in proxies. It goes by their prototypes, because asking a view could make it read its contents. */

import { isCollection, isRecord, Record } from 'immutable';
import { getOrCreate } from '../collections.ts';
import { isObjectLiteral } from '../values/malformed-values.ts';

export interface WatchedType {
  readonly prototype: object | null;
  readonly kind: 'object' | 'array' | 'record' | 'collection' | 'other';
  /** The methods and getters that run on the proxy: writes to an array, and the user's own. Those of Immutable.js read private fields. */
  readonly runOnProxy: ReadonlySet<string | symbol>;
}

const ARRAY_WRITES = 'copyWithin fill pop push reverse shift sort splice unshift'.split(' ');

const types = new WeakMap<object, WatchedType>();

export function watchedTypeOf(value: object): WatchedType {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === null) return describe(value, prototype);
  return getOrCreate(types, prototype, () => describe(value, prototype));
}

function describe(value: object, prototype: object | null): WatchedType {
  if (Array.isArray(value)) return { prototype, kind: 'array', runOnProxy: new Set(ARRAY_WRITES) };
  if (isCollection(prototype)) return { prototype, kind: 'collection', runOnProxy: new Set() };
  if (isObjectLiteral(value)) return { prototype, kind: 'object', runOnProxy: new Set() };
  if (!isRecord(value)) return { prototype, kind: 'other', runOnProxy: new Set() };
  const own = namesBelowRecord(prototype).filter(
    (name) => !(name in Record.prototype || value.has(name)),
  );
  return { prototype, kind: 'record', runOnProxy: new Set(own) };
}

const namesBelowRecord = (prototype: object | null): readonly string[] =>
  prototype === null || prototype === Record.prototype
    ? []
    : [
        ...Object.getOwnPropertyNames(prototype),
        ...namesBelowRecord(Object.getPrototypeOf(prototype)),
      ];
