/** Renames the process ids inside a model's values, which is how symmetry reduction applies a permutation. */

import type { Json } from '../../../../language/values/canonical.ts';
import { canonicalKey, isMarkedFrozen } from '../../../../language/values/canonical-key.ts';
import { isList } from '../../../../language/values/json.ts';
import { mapChildren } from '../../../../language/values/map-children.ts';
import { ProcessId } from '../../../../language/values/process-id.ts';
import { isRising } from '../../../../language/values/rising.ts';

/** Replaces every process id in a value, at any depth. Frozen parts without ids are reused, along with their cached keys. */
export function rename(value: unknown, newName: (id: ProcessId) => ProcessId): unknown {
  if (typeof value !== 'object' || value === null || isRising(value)) return value;
  if (value instanceof ProcessId) return newName(value);
  if (isMarkedFrozen(value) && !canonicalKey(value).includes('{"#id":')) return value;
  return mapChildren(value, (part) => rename(part, newName));
}

/**
 * Serialises canonical JSON with its ids replaced. Maps and sets are sorted again, so the original ids do not affect the order.
 * @param json must have its fields sorted by name, as in a canonical key
 * @param newName returns undefined for an id that stays unchanged
 */
export function permutedKey(
  json: Json,
  newName: (id: string) => string | undefined,
  isUnordered = false,
): string {
  if (typeof json !== 'object' || json === null) return JSON.stringify(json);
  if (isList(json)) {
    const items = json.map((item) => permutedKey(item, newName));
    return `[${isUnordered ? items.sort() : items}]`;
  }
  const id = json['#id'];
  if (typeof id === 'string') return `<${newName(id) ?? id}>`;
  let key = '{';
  for (const name of Object.keys(json))
    key += `${name}:${permutedKey(json[name]!, newName, name === '#map' || name === '#set')},`;
  return `${key}}`;
}
