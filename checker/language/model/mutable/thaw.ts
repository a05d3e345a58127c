import * as immutable from 'immutable';
import { isHiddenField } from '../../values/shape.ts';
import { processesOf } from './call.ts';
import type { ConstantRegistry } from './constants.ts';
import type { FormFields, FormPath, ObjectForm, Tagged } from './form.ts';
import { define, formField, isAtom, pathText, reject } from './form.ts';

const HIDDEN = formField('');

/** The form of the object behind a result of `Freezer.record`. */
export function formIn(record: FormFields): unknown {
  const fields = {};
  for (const name of Object.keys(record)) {
    const hidden = name.startsWith(HIDDEN) && record[name];
    if (Array.isArray(hidden)) define(fields, name.slice(HIDDEN.length), hidden[0]);
    else if (!isHiddenField(name) && !Object.hasOwn(fields, name))
      define(fields, name, record[name]);
  }
  return { '~': 'object', ...Object(record['~']), fields };
}

/** Objects by the texts of their paths. */
export type ObjectsByPath = ReadonlyMap<string, object>;

export const byPath = (paths: Iterable<readonly [object, FormPath]>): ObjectsByPath =>
  new Map(Array.from(paths, ([object, path]) => [pathText(path), object]));

/** Builds new live objects from the form of one state or message. */
export class Thawer {
  readonly #paths = new Map<object, FormPath>();
  readonly #constants: ConstantRegistry;
  /** If not, fields keep the order of the form, which the purity test varies. */
  readonly #isOrdered: boolean;
  /** The parts of a new initial state. Its closures refer to its objects, so these are refilled instead of replaced. */
  readonly #template: ObjectsByPath | undefined;
  /** The objects of a first pass, which is repeated if there are links: a link may come before its target. */
  #targets: ObjectsByPath | undefined;
  #hasLinks = false;

  constructor(constants: ConstantRegistry, isOrdered: boolean, template?: ObjectsByPath) {
    [this.#constants, this.#isOrdered, this.#template] = [constants, isOrdered, template];
  }

  /** Returns the objects with their paths, the root first. */
  thaw(form: unknown): ReadonlyMap<object, FormPath> {
    this.#liveOf(form, []);
    if (!this.#hasLinks || this.#targets) return this.#paths;
    this.#targets = byPath(this.#paths);
    return this.thaw(form);
  }

  #liveOf(form: unknown, path: FormPath): unknown {
    if (isAtom(form)) return form;
    const child = (part: unknown, key: unknown) => this.#liveOf(part, [...path, key]);
    if (Array.isArray(form)) return Object.assign(this.#empty([], path), form.map(child));
    if (immutable.isSet(form)) return add(this.#empty(new Set(), path), form.toArray());
    if (immutable.isMap(form)) {
      const map = this.#empty(new Map(), path);
      form.forEach((item, key) => void add(map, [key, child(item, key)]));
      return map;
    }
    if (immutable.isImmutable(form)) return form;
    const tagged: Tagged = '~' in Object(form) ? Object(form) : { '~': 'object', fields: form };
    return tagged['~'] === 'object' ? this.#object(tagged, path) : this.#referredTo(tagged);
  }

  #referredTo(form: Exclude<Tagged, ObjectForm>): unknown {
    if (form['~'] === 'immutable') return form.value;
    if (form['~'] === 'constant') return this.#constants.get(form.key);
    if (form['~'] === 'processes') return processesOf(form.role);
    const path = pathText(form.path);
    if (form['~'] === 'closure') return this.#template?.get(path);
    this.#hasLinks = true;
    if (this.#targets?.has(path) === false) reject(`a crash erases state${path}, which is in use.`);
    return this.#targets?.get(path);
  }

  #object(
    { class: key, fields, items, order = [], symbols = {} }: ObjectForm,
    path: FormPath,
  ): object {
    const created = key === undefined ? {} : create(key && Object(this.#constants.get(key)), items);
    const object = this.#empty(created, path);
    if (Array.isArray(object)) object.length = Number(items?.[0]);
    add(object, items?.map((item, at) => this.#liveOf(item, [...path, 'items()', at])) ?? []);
    const names = Object.keys(fields);
    for (const name of this.#isOrdered ? new Set([...order, ...names.sort()]) : names) {
      const form = fields[name];
      define(object, name, isAtom(form) ? form : this.#liveOf(form, [...path, name]));
    }
    for (const [name, form] of Object.entries(symbols))
      define(
        object,
        Object(this.#constants.get(name)).valueOf(),
        this.#liveOf(form, [...path, name]),
      );
    return object;
  }

  /** The object to fill: the new one, or an emptied one that something else refers to. */
  #empty(created: object, path: FormPath): object {
    const old = (this.#targets ?? this.#template)?.get(pathText(path));
    const object = old && overwrite(old, created) ? old : created;
    this.#paths.set(object, path);
    return object;
  }
}

/** Makes an object equal to a new one, if that is possible. */
function overwrite(old: object, created: object): boolean {
  if (Object.getPrototypeOf(old) !== Object.getPrototypeOf(created)) return false;
  if (old instanceof Uint8Array)
    return old.length === Object(created).length && Object.assign(old, created) === old;
  if (!Object.isExtensible(old)) return false;
  for (const key of Reflect.ownKeys(old)) Reflect.deleteProperty(old, key);
  if (Array.isArray(old)) old.length = 0;
  if (old instanceof Map) Map.prototype.clear.call(old);
  if (old instanceof Set) Set.prototype.clear.call(old);
  if (old instanceof Date) old.setTime(Number(created));
  return true;
}

function create(prototype: object | null, items: readonly unknown[] | undefined): object {
  const like = Object.create(prototype);
  if (items === undefined) return like;
  let object: object = like instanceof Map ? new Map() : like instanceof Set ? new Set() : [];
  if (like instanceof Date) object = new Date(Number(items[0]));
  if (like instanceof Uint8Array)
    object = Uint8Array.from(String(items[0]).match(/../g) ?? [], (two) => Number(`0x${two}`));
  return Object.setPrototypeOf(object, prototype);
}

/** Adds members to a Set, or alternating keys and values to a Map. A subclass may override the methods. */
function add(all: object, items: readonly unknown[]): object {
  if (all instanceof Set) for (const item of items) Set.prototype.add.call(all, item);
  if (all instanceof Map)
    for (let at = 0; at < items.length; at += 2)
      Map.prototype.set.call(all, items[at], items[at + 1]);
  return all;
}
