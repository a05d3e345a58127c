/**
 * Calls a callback on a member that a set may lack. Such a member can break any assumption of the model, such as that a graph has no
 * cycle, so the work of the call must have a bound. `effect-analysis.ts` rules out recursion and `while` loops, and this file limits the rest.
 */

import { Range, Repeat } from 'immutable';
import { abortSpeculation, isSpeculating } from '../../../language/model/rules.ts';
import { patcherFor } from '../../../language/sources/patch.ts';
import { ABSENT } from './key-slots.ts';
import type { Method } from './lazy-array.ts';

/** Each level of speculative calls multiplies the work by the number of known keys. */
const MAX_DEPTH = 2;
/** The longest `Range` or `Repeat` over which a speculative call may iterate. No other collection can be endless. */
const MAX_SEQUENCE_SIZE = 1024;

let depth = 0;

/** Whether so many speculative calls are running that a further callback must get only real members. */
export const isTooDeep = (): boolean => depth >= MAX_DEPTH;

/**
 * If the callback throws, calls a rule, runs a new branch or starts a long sequence, that must count only for a real member: then the member's
 * slot is read, and the call is repeated or yields ABSENT.
 */
export function speculate(callback: Method, member: unknown, isPresent: () => boolean): unknown {
  depth++;
  try {
    return isSpeculating.with(true, () => callback(member));
  } catch {
    // A real member throws again below.
  } finally {
    depth--;
  }
  return isPresent() ? callback(member) : ABSENT;
}

// Every iteration in Immutable.js goes through one of these two methods.
const { wrapMethod } = patcherFor(() => isSpeculating.value);
for (const { prototype } of [Range, Repeat])
  for (const name of ['__iterate', '__iterator'])
    wrapMethod(prototype, name, (_, { self, args, original }) => {
      if (Reflect.get(Object(self), 'size') > MAX_SEQUENCE_SIZE) abortSpeculation();
      return original(...args);
    });
