import { isObject } from '../../language/validators.ts';
import type { Shown } from './mapping.ts';

/** The readings that a mapping has returned for a line. Many loggers write null for a field that does not apply, so null counts as absent. */
export const readingsIn = (read: Shown | readonly Shown[] | null | undefined) =>
  [read].flat().flatMap((one) => (one === undefined || one === null ? [] : withoutNulls(one)));

const withoutNulls = (reading: Shown): Shown =>
  Object.values(reading).includes(null)
    ? // Only `process` is required, and the caller tests it.
      (Object.fromEntries(Object.entries(reading).filter(([, one]) => one !== null)) as Shown)
    : reading;

/** What may explain why a mapping fails on a line, as a sentence that follows others; empty if nothing does. */
export function hintOn(line: unknown): string {
  if (Array.isArray(line)) return ' This line is an array; put each element on its own line.';
  const nulls = isObject(line) ? Object.keys(line).filter((name) => line[name] === null) : [];
  return nulls.length === 0
    ? ''
    : ` This line has null in ${nulls.join(', ')}. A default value does not replace null, so use ?? or ?. in the mapping.`;
}
