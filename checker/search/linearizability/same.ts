/** Structural equality of the calls, responses and states of a sequential specification. */

import { canonicalKey } from '../../language/values/canonical-key.ts';

/** A string that is equal exactly for equal values. For strings it is faster than the canonical key. */
export const keyOf = (value: unknown): string =>
  typeof value === 'string' ? `"${value}` : canonicalKey(value);

/** Whether two values are equal as data. */
export const isSame = (one: unknown, other: unknown): boolean =>
  Object.is(one, other) ||
  (typeof one === 'object' &&
    one !== null &&
    typeof other === 'object' &&
    other !== null &&
    canonicalKey(one) === canonicalKey(other));
