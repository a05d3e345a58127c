/** Structural equality of the calls, responses and states of a sequential specification. */

import { isObject } from '../validators.ts';
import { canonicalKey } from '../values/canonical-key.ts';

/** A string that is equal exactly for equal values. For strings it is faster than `canonicalKey`, the general serialization. */
export const keyOf = (value: unknown): string =>
  typeof value === 'string' ? `"${value}` : canonicalKey(value);

/** Whether two values are equal as data. */
export const isSame = (a: unknown, b: unknown): boolean =>
  Object.is(a, b) || (isObject(a) && isObject(b) && canonicalKey(a) === canonicalKey(b));
