/**
 * Stored states name their Record types. This check rejects names that a minifier chose, because the next build could not read such states.
 */

import { Record } from 'immutable';
import { ModelError } from '../../language/errors.ts';
import { forEachObject, isTyped } from '../../search/engine/stored-json.ts';

/** Matches the minified source of a Record class or factory: it has no spaces, and short names for everything except fields. */
const MINIFIED =
  /^(class( [\w$]+)? extends ?\(*(0,)?[\w$]{1,3}([.(]\S*)?\{(?!\s)|function( [\w$]+)?\([\w$]*\)\{)/;

/** Whether a minifier chose the name of a Record type. A build that preserves names has them as strings in the classes. */
function isMinifiedName(name: string, type: object): boolean {
  if (name.length > 3 || Object(type).displayName === name) return false;
  const code = String(type);
  return MINIFIED.test(code) && !code.includes(JSON.stringify(name));
}

/** @throws ModelError if a value contains a Record with a minified name */
export const rejectMinifiedNames = (value: unknown): void =>
  forEachObject(value, (object) => {
    const name = isTyped(object) ? Record.getDescriptiveName(object) : '';
    if (isMinifiedName(name, object.constructor))
      throw new ModelError(
        `the Record type with the fields ${Object.keys(Object(object).toObject()).join(', ')} was named "${name}" by the minifier. The next build may choose another name, and would then be unable to read stored data. Give the type a stable name: Record({ … }, 'Account').`,
      );
  });
