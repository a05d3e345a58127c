/**
 * Implements the option `replaces` of `inEveryOrder`: while Holds runs a task, calls on an imported object, such as a database client, go
 * to a fake.
 */

import { ModelError } from '../../language/errors.ts';
import { isObject } from '../../language/validators.ts';
import { currentRuntime } from '../runtime/runtime.ts';
import { isNestedFake, membersOf, methodsOf } from '../tasks/values/members.ts';

/** For each imported object, the path of the fake that replaces it: `['prisma']`, or `['prisma', 'order']` for a nested fake. */
export type ReplacedImports = ReadonlyMap<object, readonly string[]>;

/** Redirects the imported objects, and the objects nested in them, to fakes. @throws ModelError if there is no fake of that name */
export function replaceImports(
  fakes: Readonly<Record<string, object>>,
  replaces: Readonly<Record<string, object | undefined>> = {},
): ReplacedImports {
  const replaced = new Map<object, readonly string[]>();
  const replace = (object: object, fake: object, path: readonly string[]) => {
    replaceObject(object, path.join('.'), [...methodsOf(fake).keys()]);
    replaced.set(object, path);
  };
  for (const [name, object] of Object.entries(replaces)) {
    if (object === undefined) continue;
    const fake = fakes[name];
    if (fake === undefined)
      throw new ModelError(
        `replaces: world has no fake named ${name}. Use the same name in replaces and in world. A real server needs no replacement.`,
      );
    for (const [field, nested] of Object.entries(fake)) {
      const original: unknown = Reflect.get(object, field);
      if (isObject(original) && isObject(nested) && isNestedFake(nested))
        replace(original, nested, [name, field]);
    }
    replace(object, fake, [name]);
  }
  return replaced;
}

/** The methods and getters that this module has installed. */
const replacements = new WeakSet<object>();

/**
 * Redirects an imported object, such as a database client, to a fake while Holds runs code. No member of the real object runs then, because
 * the fake's client rejects those that the fake lacks.
 * @param label names the object in errors
 * @param methods the methods of the fake
 * @throws ModelError if the object cannot be changed
 */
function replaceObject(object: object, label: string, methods: readonly string[]): void {
  for (const [name, descriptor] of membersToReplace(object, methods)) {
    const original: unknown = descriptor.get ?? descriptor.value;
    if (replacements.has(Object(original))) continue;
    const isField = descriptor.get !== undefined || isObject(original);
    // Numbers and strings are harmless.
    if (!isField && typeof original !== 'function' && !methods.includes(name)) continue;
    const replacement: PropertyDescriptor = isField
      ? fieldFor(object, name, descriptor)
      : methodFor(object, name, original);
    const isDefined = Reflect.defineProperty(object, name, { ...replacement, configurable: true });
    if (!isDefined || (!isField && Reflect.get(object, name) !== replacement.value))
      throw new ModelError(
        `replaces: ${label}.${name} cannot be replaced, because ${label} is frozen or a Proxy. Load the code with freshModules, and pass a fake for the module that exports ${label}.`,
      );
  }
}

/** The own and inherited members of an object, and the methods that only its fake has. */
function membersToReplace(object: object, methods: readonly string[]) {
  const members = new Map<string, PropertyDescriptor>();
  const add = (name: string, { get, set }: PropertyDescriptor) => {
    // The code still needs the other globals.
    if (members.has(name) || (object === globalThis && !methods.includes(name))) return;
    members.set(name, get ? { get, ...(set && { set }) } : { value: Reflect.get(object, name) });
  };
  for (const [name, descriptor] of membersOf(object)) add(name, descriptor);
  for (const name of methods) add(name, {});
  return members;
}

/** The client of the fake that replaces an object in the running code, if there is one. */
const replacementOf = (object: object): object | undefined =>
  currentRuntime()?.replacementFor(object);

function methodFor(object: object, name: string, original: unknown): PropertyDescriptor {
  const real = typeof original === 'function' ? original : () => undefined;
  const currentFunction = () => {
    const client = replacementOf(object);
    return client === undefined ? real : Reflect.get(client, name);
  };
  const value = new Proxy(real, {
    apply: (_, self, args) => Reflect.apply(currentFunction(), self, args),
    construct: (_, args) => Reflect.construct(currentFunction(), args),
    // A function may have properties.
    get: (_, field) => Reflect.get(currentFunction(), field),
  });
  replacements.add(value);
  return { value, writable: true };
}

function fieldFor(object: object, name: string, field: PropertyDescriptor): PropertyDescriptor {
  const { get, set } = field;
  let original: unknown = field.value;
  const getter = function (this: unknown): unknown {
    const client = replacementOf(object);
    if (client !== undefined) return Reflect.get(client, name);
    return get ? Reflect.apply(get, this, []) : original;
  };
  replacements.add(getter);
  return {
    get: getter,
    set(this: unknown, value: unknown) {
      if (set) Reflect.apply(set, this, [value]);
      else original = value;
    },
  };
}
