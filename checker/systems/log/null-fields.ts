/** Handles the nulls that loggers write for fields that do not apply, so that they do not break a log mapping. */

import { isObject } from '../../language/validators.ts';
import type { LogEvent } from './mapping.ts';

/** The interpretations that a mapping returned for a line, as a list. A null field counts as absent. */
export const normalizeEvents = (events: LogEvent | readonly LogEvent[] | null | undefined) =>
  [events]
    .flat()
    .flatMap((event) => (event === undefined || event === null ? [] : withoutNulls(event)));

const withoutNulls = (event: LogEvent): LogEvent =>
  Object.values(event).includes(null)
    ? // Only `process` is required, and the caller tests it.
      (Object.fromEntries(Object.entries(event).filter(([, value]) => value !== null)) as LogEvent)
    : event;

/** A sentence to append to the error of a mapping that fails on this line; empty if there is no likely cause. */
export function mappingErrorHint(line: unknown): string {
  if (Array.isArray(line)) return ' This line is an array; put each element on its own line.';
  const nulls = isObject(line) ? Object.keys(line).filter((name) => line[name] === null) : [];
  return nulls.length === 0
    ? ''
    : ` This line has null in ${nulls.join(', ')}. A default value does not replace null, so use ?? or ?. in the mapping.`;
}
