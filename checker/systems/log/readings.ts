/** Handles the nulls that loggers write for fields that do not apply, so that they do not break a log mapping. */

import { isObject } from '../../language/validators.ts';
import type { Shown } from './mapping.ts';

/** The interpretations that a mapping returned for a line, as a list. A null field counts as absent. */
export const readingsIn = (read: Shown | readonly Shown[] | null | undefined) =>
  [read].flat().flatMap((one) => (one === undefined || one === null ? [] : withoutNulls(one)));

const withoutNulls = (reading: Shown): Shown =>
  Object.values(reading).includes(null)
    ? // Only `process` is required, and the caller tests it.
      (Object.fromEntries(Object.entries(reading).filter(([, one]) => one !== null)) as Shown)
    : reading;

/** A sentence to append to the error of a mapping that fails on this line; empty if there is no likely cause. */
export function hintOn(line: unknown): string {
  if (Array.isArray(line)) return ' This line is an array; put each element on its own line.';
  const nulls = isObject(line) ? Object.keys(line).filter((name) => line[name] === null) : [];
  return nulls.length === 0
    ? ''
    : ` This line has null in ${nulls.join(', ')}. A default value does not replace null, so use ?? or ?. in the mapping.`;
}
