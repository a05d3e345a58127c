import { isCollection, isSeq } from 'immutable';
import { ignoringErrors } from '../errors.ts';
import { isObject } from '../validators.ts';
import type { Spec } from './spec.ts';

/**
 * Finds the specs that the user's modules export, alone or at any depth in arrays, plain objects and collections. Each is returned once,
 * with the first of the files that export it least deeply.
 */
export function exportedSpecs(modules: Readonly<Record<string, object>>): readonly Spec[] {
  const files = new Map<object, string>();
  const add = (file: string, values: Iterable<unknown>) => {
    for (const value of values) if (isObject(value) && !files.has(value)) files.set(value, file);
  };
  for (const [file, module] of Object.entries(modules)) add(file, Object.values(module));
  // The loop also visits the entries that it adds.
  for (const [value, file] of files) add(file, ignoringErrors(() => membersOf(value)) ?? []);
  return [...files].flatMap(([value, file]) => (isSpec(value) ? { ...value, file } : []));
}

/** The contents of a container. The instances of other classes, such as the client of a database, have none. */
function membersOf(value: object): Iterable<unknown> {
  if (isSpec(value) || mapsLogToSpec(value)) return [];
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return value.values();
  if (![Object.prototype, null].includes(Object.getPrototypeOf(value)))
    return isCollection(value) && !isSeq(value) ? value.values() : [];
  return Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => {
    // A getter may have side effects, unless the bundler has generated it for `export * as name`.
    const isExport = field.enumerable && !field.configurable && Object.isExtensible(value);
    return field.get && isExport ? field.get.call(value) : field.value;
  });
}

/** Whether a value was made by `logOf`. It only refers to its spec. */
export const mapsLogToSpec = (value: unknown): boolean =>
  isObject(value) &&
  'line' in value &&
  typeof value['line'] === 'function' &&
  isSpec(value['spec']);

/** Whether a value was made by `spec`. */
export const isSpec = (value: unknown): value is Spec =>
  isObject(value) &&
  ['name', 'about', 'model', 'properties', 'parameters', 'variants'].every(
    (field) => field in value,
  );
