import { mapParts } from './map-parts.ts';
import { ProcessId } from './process-id.ts';
import { isRising, type Rising } from './rising.ts';

/** Maps a process id or a rising number to its replacement. */
type Leaf = (one: ProcessId | Rising) => unknown;

/** Replaces every process id and every rising number in a value, also in map keys and nested values. */
export function replaceOpaqueValues(value: unknown, leaf: Leaf): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof ProcessId || isRising(value)) return leaf(value);
  return mapParts(value, (part) => replaceOpaqueValues(part, leaf));
}
