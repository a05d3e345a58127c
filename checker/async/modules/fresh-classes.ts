import { addCount, getOrCreate } from '../../language/collections.ts';
import { userFrames } from '../../language/findings/stack.ts';
import { currentRuntime, rejectUse, runAsChecker } from '../runtime/runtime.ts';
import { shared } from '../runtime/shared.ts';
import { prototypeChain } from '../tasks/values/members.ts';

// `freshModules` makes a new copy of each class in every replay, while a fake holds instances of the spec's copy or of an earlier one. In the
// real program all of these are one class, so `instanceof` must treat them as one.

/** A class declaration in a bundle, which all its copies share. */
interface Declaration {
  readonly bundle: FreshClasses;
  readonly name: string;
}

const declarations = shared('holds.freshClasses', () => new WeakMap<object, Declaration>());

const ordinaryInstanceOf = Function.prototype[Symbol.hasInstance];

/** The classes of one bundle of modules. */
export class FreshClasses {
  readonly #hasFile: (file: string) => boolean;
  readonly #byName = new Map<string, Declaration[]>();

  /** @param hasFile whether a source file is part of the bundle */
  constructor(hasFile: (file: string) => boolean) {
    this.#hasFile = hasFile;
  }

  /** Returns the function that one copy of the bundle calls with each function and class that it declares. */
  collector(): (candidate: unknown, name: string) => void {
    const counts = new Map<string, number>();
    return (candidate, name) => {
      if (!isClass(candidate)) return;
      const index = addCount(counts, name) - 1;
      const sameName = getOrCreate(this.#byName, name, () => []);
      sameName[index] ??= { bundle: this, name };
      declarations.set(candidate, sameName[index]);
      if ([ordinaryInstanceOf, Error[Symbol.hasInstance]].includes(candidate[Symbol.hasInstance]))
        Reflect.defineProperty(candidate, Symbol.hasInstance, {
          value: hasInstance,
          configurable: true,
        });
    };
  }

  /** Whether a class is a copy of a declaration. It rejects the code if that cannot be decided. */
  isCopy(type: Class, declaration: Declaration): boolean {
    const other = declarations.get(type);
    if (other?.bundle === this) return other === declaration;
    const { name } = declaration;
    if (type.name !== name || Reflect.get(globalThis, name) === type) return false;
    const file = other === undefined ? runAsChecker(() => fileOf(type)) : undefined;
    if (file !== undefined && !this.#hasFile(file)) return false;
    if (file !== undefined && this.#byName.get(name)?.length === 1) return true;
    return rejectUse(
      `instanceof ${name} on an instance of a class of the same name from outside freshModules`,
      "Share one copy of the class by passing its module to freshModules, as in { './errors.ts': errors }.",
    );
  }
}

type Class = new () => unknown;

/** Only classes have a read-only `prototype`. */
const isClass = (value: unknown): value is Class =>
  typeof value === 'function' &&
  Reflect.getOwnPropertyDescriptor(value, 'prototype')?.writable === false;

function hasInstance(this: Class, value: unknown): boolean {
  // This is the ordinary test, unless `fakePrisma` has extended it.
  if (Error[Symbol.hasInstance].call(this, value)) return true;
  const declaration = declarations.get(this);
  if (declaration === undefined || currentRuntime() === undefined || Object(value) !== value)
    return false;
  for (const { constructor } of prototypeChain(Object.getPrototypeOf(value)))
    if (isClass(constructor) && declaration.bundle.isCopy(constructor, declaration)) return true;
  return false;
}

const files = new WeakMap<Class, string | undefined>();

/**
 * The user's file that declares a subclass. Its constructor is on the stack when `super()` asks for the prototype of the new object, and
 * an error thrown there ends the construction.
 */
function fileOf(type: Class): string | undefined {
  if (files.has(type)) return files.get(type);
  const trap = new Proxy(type, {
    get() {
      throw new Error('Only the stack is needed.');
    },
  });
  try {
    Reflect.construct(type, [], trap);
  } catch (error) {
    files.set(type, userFrames(error).find(({ name }) => name === `new ${type.name}`)?.file);
  }
  return files.get(type);
}
