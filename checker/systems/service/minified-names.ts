import { Record } from 'immutable';
import { ModelError } from '../../language/errors.ts';
import { forEachObject, isTyped } from '../../search/engine/stored-form.ts';

/** How minifiers write a class and the function for Records without a class: without spaces, and with short names for all that is not a field. */
const MINIFIED =
  /^(class( [\w$]+)? extends ?\(*(0,)?[\w$]{1,3}([.(]\S*)?\{(?!\s)|function( [\w$]+)?\([\w$]*\)\{)/;

/** Whether a type of Records has a name that a minifier made up. A build that keeps names has them as texts in the classes. */
function isMadeUp(name: string, type: object): boolean {
  if (name.length > 3 || Object(type).displayName === name) return false;
  const code = String(type);
  return MINIFIED.test(code) && !code.includes(JSON.stringify(name));
}

/** @throws ModelError if a value has a Record whose name the next build may change, so that it could not read what is stored */
export const refuseMinifiedNames = (value: unknown): void =>
  forEachObject(value, (part) => {
    const name = isTyped(part) ? Record.getDescriptiveName(part) : '';
    if (isMadeUp(name, part.constructor))
      throw new ModelError(
        `the Record type with the fields ${Object.keys(Object(part).toObject()).join(', ')} was named "${name}" by the minifier. The next build may choose another name, and would then be unable to read stored data. Give the type a stable name: Record({ … }, 'Account').`,
      );
  });
