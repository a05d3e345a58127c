/**
 * Selects the data in a package's object that belongs to a guarantee, such as a range of versions or a schema. The fields of a client or a
 * cache do not, because they differ between runs and machines.
 */

import { types } from 'node:util';
import { filterEntries, getOrCreate } from '../../../language/collections.ts';
import { ignoringErrors } from '../../../language/errors.ts';
import { isObject } from '../../../language/validators.ts';
import { withScopes } from '../../../search/reflection/closure-inspection.ts';
import { isPackageFunction } from '../../../search/reflection/function-location.ts';
import { isObjectOrFunction } from '../../../search/reflection/functions-in.ts';
import { hiddenContents, isProxy } from '../../../search/reflection/hidden-contents.ts';

/** The parts that stand for an object in a digest; undefined unless it is a schema of Zod, or a package's object with nothing but data. */
export function packageDataOf(object: object): readonly unknown[] | undefined {
  if (isSchema(object)) return schemaParts(object);
  if (isProxy(object) || !isValueClass(object.constructor)) return undefined;
  // The fields of a date depend on the time zone, but its primitive value does not.
  const value = ignoringErrors(() => object.valueOf()) ?? object;
  if (!isObjectOrFunction(value)) return [value];
  return isData(object, new Set()) ? [object.constructor.name, ...contentsOf(object)] : undefined;
}

/** Whether a value is a schema or a check of Zod 4, or a schema of Zod 3. */
export const isSchema = (value: unknown): boolean =>
  isObject(value) &&
  !isProxy(value) &&
  ('_zod' in value || ('_def' in value && 'safeParse' in value));

/** A schema counts by its definition, since its other fields are caches. Getters are not called, because a default may be random. */
function schemaParts(schema: object): readonly unknown[] {
  const { _zod, _def = _zod?.def, shape } = Object(schema);
  const fields = Object.getOwnPropertyDescriptors(Object(_def));
  const others = filterEntries(fields, ([key]) => key !== 'shape');
  return [Object.defineProperties({ shape }, others), _zod?.check];
}

/** A larger structure is left out, because inspecting each object takes milliseconds. */
const MAX_OBJECTS = 1000;

const DATA_CLASSES: readonly unknown[] = [Object, Array, Map, Set, RegExp];

/** Whether a value reaches no function, no event emitter, and no built-in object such as a promise or a socket. */
function isData(value: unknown, seen: Set<object>): boolean {
  if (!isObjectOrFunction(value) || seen.has(value)) return true;
  if (seen.add(value).size > MAX_OBJECTS) return false;
  if (typeof value === 'function' || isProxy(value) || 'addListener' in value) return false;
  const { constructor = Object } = value;
  const isKnown =
    DATA_CLASSES.includes(constructor) || types.isDate(value) || isValueClass(constructor);
  return isKnown && contentsOf(value).every((part) => isData(part, seen));
}

const contents = new WeakMap<object, readonly unknown[]>();

/** The entries of an object, and the names and values of its public and private fields. */
const contentsOf = (object: object): readonly unknown[] =>
  getOrCreate(contents, object, () => {
    const hidden = isValueClass(object.constructor) ? withScopes((inspect) => inspect(object)) : [];
    return [...[object, ...hidden].flatMap(sortedFieldsOf), ...(hiddenContents(object) ?? [])];
  });

/** The fields of an object in alphabetical order. A getter counts as a function. */
export const sortedFieldsOf = (object: object): readonly unknown[] =>
  Object.keys(object)
    .toSorted()
    .flatMap((key) => {
      const { get, value = get } = Object.getOwnPropertyDescriptor(object, key) ?? {};
      return [key, value];
    });

const classes = new WeakMap<object, boolean>();

/**
 * Whether a class comes from a package and has no async method, which would make it a client. The fields in the classes of Holds and Node.js
 * change with their versions.
 */
const isValueClass = (constructor: unknown): boolean =>
  typeof constructor === 'function' &&
  getOrCreate(classes, constructor, () => {
    const members = Object.values(Object.getOwnPropertyDescriptors(Object(constructor.prototype)));
    return (
      !members.some(({ value }) => types.isAsyncFunction(value)) && isPackageFunction(constructor)
    );
  });
