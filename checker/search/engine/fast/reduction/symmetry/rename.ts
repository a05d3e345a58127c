import type { Json } from '../../../../../language/values/canonical.ts';
import { canonicalKey, isMarkedFrozen } from '../../../../../language/values/canonical-key.ts';
import { ProcessId } from '../../../../../language/values/process-id.ts';
import { isRising } from '../../../../../language/values/rising.ts';
import { isList } from '../../../../../language/values/shape.ts';
import { withParts } from '../../../../../language/values/with-parts.ts';

/** A value with every id in it replaced, at any depth. Parts of states without ids stay, and keep their keys. */
export function rename(value: unknown, newName: (id: ProcessId) => ProcessId): unknown {
  if (typeof value !== 'object' || value === null || isRising(value)) return value;
  if (value instanceof ProcessId) return newName(value);
  if (isMarkedFrozen(value) && !canonicalKey(value).includes('{"#id":')) return value;
  return withParts(value, (part) => rename(part, newName));
}

/**
 * A text for a form with ids replaced by other texts. Maps and sets are sorted again, so forms that differ only in replaced ids
 * get equal texts.
 * @param form has its fields in the order of their names, as a key has them
 * @param newName gives undefined for an id that stays
 */
export function renamedText(
  form: Json,
  newName: (id: string) => string | undefined,
  isUnordered = false,
): string {
  if (typeof form !== 'object' || form === null) return JSON.stringify(form);
  if (isList(form)) {
    const items = form.map((item) => renamedText(item, newName));
    return `[${isUnordered ? items.sort() : items}]`;
  }
  const id = form['#id'];
  if (typeof id === 'string') return `<${newName(id) ?? id}>`;
  let text = '{';
  for (const name of Object.keys(form))
    text += `${name}:${renamedText(form[name]!, newName, name === '#map' || name === '#set')},`;
  return `${text}}`;
}
