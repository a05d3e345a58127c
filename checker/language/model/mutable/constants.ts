import { isImmutable } from 'immutable';
import { currentInspector } from '../../inspector.ts';
import { node } from '../../sources/node-globals.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { isAtom, reject } from './form.ts';

/** Prototypes, symbols, and the functions and objects of modules. A form names them instead of copying them, so they keep their identity. */
export class ConstantRegistry {
  readonly known = new WeakSet<object>();
  readonly #byKey = new Map<string, unknown>();
  readonly #keys = new Map<unknown, string>();
  readonly #definitions: object[] = [];

  /** Adds the definition of a role. A state may come from a copy of the program that has run more steps, and so has met more constants. */
  add(definition: { readonly constants?: readonly unknown[] }): this {
    this.#definitions.push(definition);
    for (const one of [
      Array,
      Map,
      Set,
      Date,
      Uint8Array,
      node?.Buffer,
      ...(definition.constants ?? []),
    ])
      for (const part of [one, Object(one).prototype]) if (part) this.keyOf(part);
    return this;
  }

  /** Finds the constants in two results of the same call: all other objects are new each time. Returns whether there were new ones. */
  learn(one: object, other: object): boolean {
    const inside = (part: object) =>
      typeof part === 'function' || this.known.has(part) ? [] : partsOf(part);
    const first = new Set(reachable([one], inside));
    const common = [...reachable([other], inside)].filter(
      (part) => typeof part !== 'symbol' && first.has(part) && !this.known.has(part),
    );
    for (const part of common) this.known.add(Object(part));
    return common.length > 0;
  }

  /** The key is made from the name, so that it is the same in another copy of the program. */
  keyOf(constant: object | symbol): string {
    let key = this.#keys.get(constant);
    if (key !== undefined) return key;
    for (key = nameOf(constant); this.#byKey.has(key); ) key += "'";
    this.#byKey.set(key, constant);
    this.#keys.set(constant, key);
    if (typeof constant !== 'symbol') this.known.add(constant);
    return key;
  }

  get(key: string): unknown {
    if (this.#byKey.has(key)) return this.#byKey.get(key);
    for (const one of reachable(this.#definitions, usedBy))
      if (nameOf(one) === key && this.keyOf(one) === key) return one;
    return reject(`the state refers to ${key}, which is unknown. Add it to the role's constants.`);
  }
}

function* reachable(roots: readonly object[], inside: (one: object) => readonly unknown[]) {
  const found = new Set<object | symbol>(roots);
  for (const one of found) {
    yield one;
    for (const part of typeof one === 'symbol' ? [] : inside(one))
      if (part && !isAtom(part) && !isImmutable(part)) found.add(part);
  }
}

function partsOf(object: object): readonly unknown[] {
  const keys = ArrayBuffer.isView(object) ? [] : Reflect.ownKeys(object);
  const isCollection =
    (object instanceof Map || object instanceof Set) && !keys.includes('constructor');
  const members = isCollection ? [...object.keys(), ...object.values()] : [];
  return [...members, ...keys.map((key) => Reflect.getOwnPropertyDescriptor(object, key)?.value)];
}

function usedBy(one: object): readonly unknown[] {
  const variables = typeof one === 'function' ? currentInspector()?.hiddenVariablesOf(one) : [];
  return [
    ...partsOf(one),
    ...(variables ?? []).map(({ value }) => value),
    Object.getPrototypeOf(one),
  ];
}

function nameOf(constant: object | symbol): string {
  if (typeof constant === 'symbol') return String(constant);
  if (typeof constant === 'function') return `function ${constant.name}`;
  if (Object.hasOwn(constant, 'constructor')) return `class ${constant.constructor.name}`;
  return `${constant.constructor?.name} ${canonicalKey(partsOf(constant).filter(isAtom))}`;
}
