// Reflection on the members of fakes and of the objects that they replace.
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
