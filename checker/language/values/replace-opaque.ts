import { mapChildren } from './map-children.ts';
import { ProcessId } from './process-id.ts';
import { isRising, type Rising } from './rising.ts';

type Replacer = (opaque: ProcessId | Rising) => unknown;

/**
 * Replaces every opaque value (process id or rising number) in a value, at any depth and also in map keys. Symmetry reduction uses this to permute ids
 * and to shift numbers.
 */
export function replaceOpaqueValues(value: unknown, replacer: Replacer): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof ProcessId || isRising(value)) return replacer(value);
  return mapChildren(value, (child) => replaceOpaqueValues(child, replacer));
}
