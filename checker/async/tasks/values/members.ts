// Reflection on the members of fakes and of the objects that they replace.
import { isCollection as isImmutableCollection } from 'immutable';
import { isObject } from '../../../language/validators.ts';
import { kindOf } from './built-in-objects.ts';

/** An object, followed by its prototypes. */
export function* prototypeChain(object: object | null): Generator<object> {
  for (let next = object; next !== null; next = Object.getPrototypeOf(next)) yield next;
}

/** The own and inherited members of an object, nearest first, without constructors and the members of `Object.prototype`. */
export function* membersOf(object: object): Generator<readonly [string, PropertyDescriptor]> {
  for (const owner of prototypeChain(object)) {
    if (owner === Object.prototype) return;
    const members = Object.entries(Object.getOwnPropertyDescriptors(owner));
    yield* members.filter(([name]) => name !== 'constructor');
  }
}

/** The methods of an object, including inherited ones. */
export function methodsOf(object: object): ReadonlyMap<string, object> {
  const methods = new Map<string, object>();
  for (const [name, { value }] of membersOf(object))
    if (typeof value === 'function' && !methods.has(name)) methods.set(name, value);
  return methods;
}

/** Whether a value is a literal, or an instance of a class that is not built in. */
export const isOrdinary = (value: unknown): value is object =>
  Object.prototype.toString.call(value) === '[object Object]';

/** The own fields of an object. No getter is run, so an accessor has the value undefined. */
export const fieldsOf = (object: object): readonly (readonly [name: string, value: unknown])[] =>
  Object.getOwnPropertyNames(object).map((name) => [
    name,
    Reflect.getOwnPropertyDescriptor(object, name)?.value,
  ]);

/** A live value may lead to a whole library, and is examined at every step, so `objectsIn` ends after this many objects. */
export const MAX_OBJECTS = 50;

/** The objects and collections in a live value, nearest first. No getter is run. */
export function objectsIn(value: unknown, isIncluded = (_: object) => true): readonly object[] {
  const found = new Set<object>();
  const add = (child: unknown) => {
    const isNeeded = isObject(child) && !ArrayBuffer.isView(child) && found.size < MAX_OBJECTS;
    if (isNeeded && isIncluded(child)) found.add(child);
  };
  add(value);
  for (const object of found)
    if (isCollection(object)) for (const item of object.values()) add(item);
    else for (const [, field] of fieldsOf(object)) add(field);
  return [...found];
}

const isCollection = (object: object): object is { values(): Iterable<unknown> } =>
  isImmutableCollection(object) || ['Array', 'Map', 'Set'].includes(kindOf(object) ?? '');

/** Whether a field of a fake has methods that tasks can call, as `order` does in `prisma.order.create(…)`. */
export const isNestedFake = (field: object): boolean =>
  kindOf(field) === undefined && methodsOf(field).size > 0;

/** The nested member at a path such as `['prisma', 'order']`. */
export const memberAt = (root: unknown, path: readonly string[]): object =>
  path.reduce((outer, name) => Object(outer)[name], Object(root));

export const isAsyncFunction = (value: unknown): boolean =>
  Object(value)[Symbol.toStringTag] === 'AsyncFunction';

export const isAsyncGenerator = (value: unknown): boolean =>
  Object(value)[Symbol.toStringTag] === 'AsyncGeneratorFunction';
