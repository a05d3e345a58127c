/**
 * Serialises a graph of JavaScript objects to a JSON tree, so that a fake's data, arguments and results can be stored in a state.
 * `rebuild.ts` is the inverse.
 */

import { isImmutable } from 'immutable';
import { ignoringErrors, ModelError } from '../../../language/errors.ts';
import { isObjectLiteral } from '../../../language/values/malformed-values.ts';
import { KINDS, type KindName, keysOf, kindOf } from './built-in-objects.ts';
import { type Internable, nameOf } from './class-table.ts';
import {
  copyErrors,
  type JsonTree,
  type Leaf,
  type ObjectTree,
  type TreeProperty,
  UNDEFINED,
} from './tree.ts';

/** The advice for every fake that cannot be copied. */
const COPY_REMEDY =
  "Holds copies a fake's data, arguments and results at each step, so use plain objects, arrays, Maps, Sets, Dates and classes with ordinary fields. Or write world: () => ({ … }), which creates live fakes for each execution and copies nothing.";

/** Deeper data would overflow the stack in later stages. */
const MAX_DEPTH = 200;

/** The decisions that differ between a fake's data, the arguments and results of its methods, and the results of tasks. */
export interface CapturePolicy {
  keyOf(value: Internable): string;
  /** Whether a snapshot may refer to a function. Otherwise the function is rejected, and a getter is replaced by its value. */
  allows(method: object): boolean;
  /** Sees each instance of a class, and returns the reason why it cannot be copied, if there is one. */
  whyUncopyable?(instance: object, kind: KindName | undefined): string | undefined;
  /** Replaces the own properties of an object. */
  propertiesOf?(object: object, kind: KindName | undefined): PropertyDescriptorMap;
  /** Whether properties will see the value as data, in which Immutable.js collections stand for Maps and Sets. */
  readonly isForProperties?: boolean;
  /** The numbers of the objects that are restored in place. */
  readonly pins?: ReadonlyMap<object, number>;
}

export interface Captured {
  readonly tree: JsonTree;
  /** The objects in the value, with their numbers. */
  readonly objects: ReadonlyMap<object, number>;
}

/**
 * Converts a value to a tree.
 * @param label names the value in errors
 * @throws ModelError with the path of a value that cannot be copied
 */
export function capture(value: unknown, label: string, policy: CapturePolicy): Captured {
  const serialiser = new Serialiser(label, policy);
  return { tree: serialiser.treeOf(value), objects: serialiser.objects };
}

class Serialiser {
  readonly objects = new Map<object, number>();
  readonly #path: (string | symbol | number)[] = [];
  readonly #label: string;
  readonly #policy: CapturePolicy;

  constructor(label: string, policy: CapturePolicy) {
    this.#label = label;
    this.#policy = policy;
  }

  treeOf(value: unknown): JsonTree {
    switch (typeof value) {
      case 'string':
      case 'boolean':
        return value;
      case 'number':
        if (Object.is(value, -0)) return ['number', '-0'];
        return Number.isFinite(value) ? value : ['number', String(value)];
      case 'bigint':
        return ['bigint', String(value)];
      case 'symbol':
        return this.#intern(value);
      case 'function':
        // Libraries such as decimal.js store the class in each instance.
        return this.#policy.allows(value) || this.#path.at(-1) === 'constructor'
          ? this.#intern(value)
          : this.#reject('is a function, which cannot be copied');
      case 'object':
        return value === null ? null : this.#object(value);
      default:
        return UNDEFINED;
    }
  }

  #intern = (value: Internable): Leaf => ['identity', this.#policy.keyOf(value)];

  #child(step: string | symbol | number, value: unknown): JsonTree {
    this.#path.push(step);
    const tree = this.treeOf(value);
    this.#path.pop();
    return tree;
  }

  #object(object: object): JsonTree {
    const number = this.objects.get(object);
    if (number !== undefined) return ['ref', number];
    if (this.#path.length > MAX_DEPTH) this.#reject(`is nested more than ${MAX_DEPTH} levels deep`);
    if (this.#policy.isForProperties && isImmutable(object))
      this.#reject('is an Immutable.js collection, which a fake or a result cannot hold');
    this.objects.set(object, this.objects.size);
    const kind = kindOf(object);
    const tree = this.#headerOf(object, kind);
    if (kind !== undefined) {
      const contents = KINDS[kind].read(object);
      tree.contents = contents.map((child, index) =>
        this.#child(kind === 'Map' ? stepInMap(contents, index) : index, child),
      );
    }
    const overrides = this.#policy.propertiesOf?.(object, kind);
    const fields = (overrides ? Object.keys(overrides) : keysOf(object, kind)).map((key) =>
      this.#field(object, key, overrides?.[key] ?? Reflect.getOwnPropertyDescriptor(object, key)!),
    );
    if (fields.length > 0) tree.fields = fields;
    if (!Object.isExtensible(object)) tree.isClosed = Object.isFrozen(object) ? 'frozen' : true;
    return tree;
  }

  #headerOf(object: object, kind: KindName | undefined): ObjectTree {
    const tree: ObjectTree = kind === undefined ? {} : { kind };
    const pin = this.#policy.pins?.get(object);
    if (pin !== undefined) tree.pin = pin;
    const prototype: object | null = Object.getPrototypeOf(object);
    if (prototype === null) tree.class = null;
    else if (!hasDefaultClass(object, prototype, kind)) {
      const copyError = pin === undefined ? this.#policy.whyUncopyable?.(object, kind) : undefined;
      if (copyError !== undefined)
        this.#reject(
          `is an instance of ${nameOf(prototype) || Reflect.get(object, Symbol.toStringTag)}, ${copyError}`,
        );
      tree.class = this.#policy.keyOf(prototype);
    }
    return tree;
  }

  /** Libraries attach their machinery to errors and hide it in other objects. It matters only if code uses it in the copy. */
  #field(object: object, key: string | symbol, descriptor: PropertyDescriptor): TreeProperty {
    const name = typeof key === 'string' ? key : this.#intern(key);
    const [count, depth] = [this.objects.size, this.#path.length];
    let copyError = descriptor.get && copyErrors.get(descriptor.get);
    try {
      if (copyError === undefined) return this.#property(object, key, name, descriptor);
    } catch (error) {
      const isAttached = key !== name || !descriptor.enumerable || kindOf(object) === 'Error';
      if (!isAttached || !(error instanceof ModelError)) throw error;
      for (const [child, number] of this.objects) if (number >= count) this.objects.delete(child);
      this.#path.length = depth;
      copyError = error.message;
    }
    return [name, UNDEFINED, { enumerable: false, configurable: true, flaw: copyError }];
  }

  #property(
    object: object,
    key: string | symbol,
    name: TreeProperty[0],
    descriptor: PropertyDescriptor,
  ): TreeProperty {
    const { get, set, enumerable = false, configurable = false, writable = false } = descriptor;
    if (get === undefined && set === undefined) {
      const value = this.#child(key, descriptor.value);
      if (enumerable && configurable && writable) return [name, value];
      return [name, value, { enumerable, configurable, writable }];
    }
    if (![get, set].every((accessor) => accessor === undefined || this.#policy.allows(accessor)))
      return [name, this.#child(key, get?.call(object))];
    const accessors = [this.treeOf(get), this.treeOf(set)] as const;
    // Properties see the value.
    const value = enumerable ? primitiveFrom(object, get) : undefined;
    return [name, this.treeOf(value), { enumerable, configurable, accessors }];
  }

  #reject(reason: string): never {
    const steps = this.#path.map((step) =>
      typeof step === 'number' ? `[${step}]` : `.${String(step)}`,
    );
    const path = steps.length > 8 ? `${steps.slice(0, 8).join('')}…` : steps.join('');
    const isName = !this.#label.includes(' ') || path === '';
    const where = isName ? this.#label + path : `${path.replace(/^\./, '')} in ${this.#label}`;
    throw new ModelError(`${where} ${reason}. ${COPY_REMEDY}`);
  }
}

function hasDefaultClass(object: object, prototype: object, kind: KindName | undefined): boolean {
  if (prototype === Object.prototype || prototype === Array.prototype || kind === 'Timer')
    return true;
  // The literals and arrays of another realm are ordinary, too.
  if (kind === 'Array') return Array.isArray(prototype);
  return kind === undefined && isObjectLiteral(object) && nameOf(prototype) === 'Object';
}

function stepInMap(contents: readonly unknown[], index: number): string | number {
  const key = contents[index - (index % 2)];
  return typeof key === 'string' ? `get('${key}')` : index >> 1;
}

/** The result of a getter; undefined if it throws or is not a primitive. */
export function primitiveFrom(object: object, get: (() => unknown) | undefined): unknown {
  const value = ignoringErrors(() => get?.call(object));
  return Object(value) === value || typeof value === 'symbol' ? undefined : value;
}
