import { isPlain } from '../../language/values/canonical-key.ts';
import { unwrapFunction } from '../../language/values/wrappers.ts';

/** The functions in plain objects and arrays. */
export function functionsIn(value: unknown, visited: Set<unknown> = new Set()): readonly object[] {
  if (!isObjectOrFunction(value) || visited.has(value)) return [];
  visited.add(value);
  if (typeof value === 'function') return [unwrapFunction(value)];
  return isPlain(value) || Array.isArray(value)
    ? dataValuesOf(value).flatMap((object) => functionsIn(object, visited))
    : [];
}

export const isObjectOrFunction = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);

/** Like `Object.values`, but without calling getters, which may throw or have effects. */
export const dataValuesOf = (object: object): readonly unknown[] =>
  Object.keys(object).map((name) => Object.getOwnPropertyDescriptor(object, name)?.value);
