/**
 * Names the constants that the state of a `mutableRole` refers to: prototypes, symbols, and the functions and objects of modules. A stored
 * state has their names instead of copies, so that they keep their identity.
 */

import { isImmutable } from 'immutable';
import { noteFirstSighting } from '../../first-sightings.ts';
import { closureVariablesOf } from '../../inspector.ts';
import { node } from '../../sources/node-globals.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { hasIdentity, isScalar, reject } from './snapshot.ts';

const BUILT_INS = [Array, Map, Set, Date, Uint8Array, ...(node ? [node.Buffer] : [])];

export class ConstantRegistry {
  /** The objects that are known to be constants. */
  readonly known = new WeakSet<object>();
  readonly #byKey = new Map<string, unknown>();
  readonly #keys = new Map<unknown, string>();
  readonly #definitions: object[] = [];

  /** Adds the definition of a role. A state may come from a copy of the program that has run more steps, and so has met more constants. */
  add(definition: { readonly constants?: readonly (object | symbol)[] }): void {
    this.#definitions.push(definition);
    for (const constant of [...BUILT_INS, ...(definition.constants ?? [])]) {
      this.keyOf(constant);
      if (typeof constant === 'function' && constant.prototype) this.keyOf(constant.prototype);
    }
  }

  /** Finds the constants in two results of the same call. All other objects are new each time. */
  discover(first: object, second: object): void {
    const getChildren = (item: object) =>
      typeof item === 'function' || this.known.has(item) ? [] : childrenOf(item);
    const inFirst = new Set(reachable([first], getChildren));
    for (const item of [...reachable([second], getChildren)])
      if (typeof item !== 'symbol' && inFirst.has(item)) this.known.add(item);
  }

  /** The key is made from the name, so that it is the same in another copy of the program. */
  keyOf(constant: object | symbol): string {
    let key = this.#keys.get(constant);
    if (key !== undefined) return key;
    const name = nameOf(constant);
    noteFirstSighting({
      registry: this,
      namesakes: `constants of a mutable role that are both stored as "${name}"`,
      remedy: "List them in the role's constants",
    });
    for (key = name; this.#byKey.has(key); ) key += "'";
    this.#byKey.set(key, constant);
    this.#keys.set(constant, key);
    if (typeof constant !== 'symbol') this.known.add(constant);
    return key;
  }

  /** A key that this copy of the program has not issued yet is looked up among everything that the roles can reach. */
  get(key: string): unknown {
    if (this.#byKey.has(key)) return this.#byKey.get(key);
    for (const constant of reachable(this.#definitions, referencesOf))
      if (nameOf(constant) === key && this.keyOf(constant) === key) return constant;
    return reject(`the state refers to ${key}, which is unknown. Add it to the role's constants.`);
  }
}

/** A breadth-first traversal of an object graph. */
function* reachable(
  roots: readonly object[],
  getChildren: (constant: object) => readonly unknown[],
) {
  const visited = new Set<object | symbol>(roots);
  for (const constant of visited) {
    yield constant;
    for (const item of typeof constant === 'symbol' ? [] : getChildren(constant))
      if (hasIdentity(item) && !isImmutable(item)) visited.add(item);
  }
}

function childrenOf(object: object): readonly unknown[] {
  const keys = ArrayBuffer.isView(object) ? [] : Reflect.ownKeys(object);
  const isCollection =
    (object instanceof Map || object instanceof Set) && !keys.includes('constructor');
  const contents = isCollection ? [...object.keys(), ...object.values()] : [];
  return [...contents, ...keys.map((key) => Reflect.getOwnPropertyDescriptor(object, key)?.value)];
}

/** The children of an object, its prototype, and the outer variables of a function. */
function referencesOf(constant: object): readonly unknown[] {
  return [
    ...childrenOf(constant),
    ...closureVariablesOf(constant).map(({ value }) => value),
    Object.getPrototypeOf(constant),
  ];
}

function nameOf(constant: object | symbol): string {
  if (typeof constant === 'symbol') return String(constant);
  if (typeof constant === 'function') return `function ${constant.name}`;
  if (Object.hasOwn(constant, 'constructor')) return `class ${constant.constructor.name}`;
  return `${constant.constructor?.name} ${canonicalKey(childrenOf(constant).filter(isScalar))}`;
}
