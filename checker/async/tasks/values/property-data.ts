/** Converts the snapshot of a value to the plain, immutable data that properties read. */

import { OrderedMap, OrderedSet } from 'immutable';
import { pairsOf } from '../../../language/collections.ts';
import { ModelError } from '../../../language/errors.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import type { KindName } from './built-in-objects.ts';
import { nameIn } from './class-table.ts';
import { isLeaf, type JsonTree, type ObjectTree, primitiveOf, type TreeProperty } from './tree.ts';

/** A value as properties see it: its data, without its methods. */
export type PropertyData<Value> = Value extends Date
  ? { readonly time: number }
  : Value extends ReadonlyMap<infer Key, infer Item>
    ? OrderedMap<PropertyData<Key>, PropertyData<Item>>
    : Value extends ReadonlySet<infer Item>
      ? OrderedSet<PropertyData<Item>>
      : Value extends readonly (infer Item)[]
        ? readonly PropertyData<Item>[]
        : Value extends object
          ? {
              readonly [Name in keyof Value as Value[Name] extends (...args: never[]) => unknown
                ? never
                : Name]: PropertyData<Value[Name]>;
            }
          : Value;

export type Fields = Readonly<Record<string, unknown>>;

/** The field that names the class of an instance. */
export const CLASS = HIDDEN_FIELD;

/** The names under which properties see the contents of built-in objects. */
const CONTENT_NAMES: Partial<Record<KindName, readonly string[]>> = {
  AbortSignal: ['aborted', 'reason'],
  Date: ['time'],
  DOMException: ['message', 'name'],
  RegExp: ['source', 'flags'],
  Request: ['url', 'method', 'headers'],
  TypedArray: ['hex'],
  ArrayBuffer: ['hex'],
  URL: ['href'],
  URLSearchParams: ['text'],
};

/** The maximum number of objects that may be repeated because several paths lead to them. */
const MAX_REPEATS = 200_000;

/**
 * The data in a tree. Data has no cycles, so a reference back to an enclosing object has only the primitive fields of that object.
 * @throws ModelError if too many paths lead to the same objects
 */
export function dataFrom(root: JsonTree, label: string): unknown {
  const objects = objectsIn(root, []);
  const ancestors = new Set<ObjectTree>();
  let budget = objects.length + MAX_REPEATS;

  function dataOf(tree: JsonTree): unknown {
    if (typeof tree !== 'object' || tree === null) return tree;
    if (isLeaf(tree)) return tree[0] === 'ref' ? dataOf(objects[tree[1]]!) : leafData(tree);
    if (budget-- === 0)
      throw new ModelError(
        `${label} has so many objects that refer to each other that properties cannot see it as a tree. Refer to rows by their ids instead.`,
      );
    if (ancestors.has(tree)) return objectData(withoutChildren(tree), dataOf);
    ancestors.add(tree);
    const data = objectData(tree, dataOf);
    ancestors.delete(tree);
    return data;
  }

  return dataOf(root);
}

function leafData(leaf: Extract<JsonTree, readonly unknown[]>): unknown {
  if (leaf[0] !== 'identity') return primitiveOf(leaf);
  return isSymbol(leaf) ? nameIn(leaf[1]) : undefined;
}

const isSymbol = ([, key]: readonly ['identity', string]): boolean => key.startsWith('Symbol(');

/** Appends the objects of a tree in the order of their numbers. */
function objectsIn(tree: JsonTree, objects: ObjectTree[]): readonly ObjectTree[] {
  if (typeof tree !== 'object' || tree === null || isLeaf(tree)) return objects;
  objects.push(tree);
  for (const child of tree.contents ?? []) objectsIn(child, objects);
  for (const [, child] of tree.fields ?? []) objectsIn(child, objects);
  return objects;
}

const isPrimitive = (tree: JsonTree): boolean =>
  typeof tree !== 'object' || tree === null || (isLeaf(tree) && tree[0] !== 'ref');

const withoutChildren = ({ contents = [], fields = [], ...tree }: ObjectTree): ObjectTree => ({
  ...tree,
  contents: contents.every(isPrimitive) ? contents : [],
  fields: fields.filter(([, child]) => isPrimitive(child)),
});

function objectData(tree: ObjectTree, dataOf: (tree: JsonTree) => unknown): unknown {
  const { kind, fields = [] } = tree;
  const contents = tree.contents?.map(dataOf) ?? [];
  if (kind === 'Array') return contents;
  if (kind === 'Set') return OrderedSet(contents.map(asElement));
  if (kind === 'Map' || kind === 'Headers')
    return OrderedMap(pairsOf(contents).map(([key, item], index) => [asElement(key, index), item]));
  const isError = kind === 'Error';
  return Object.fromEntries([
    ...(typeof tree.class === 'string' ? [[CLASS, nameIn(tree.class)]] : []),
    ...(isError ? [['message', '']] : []),
    ...((kind && CONTENT_NAMES[kind]) ?? []).map((name, index) => [name, contents[index]]),
    ...fields
      .filter((field) => isData(field, isError))
      .map(([name, child]) => [name, dataOf(child)]),
  ]);
}

/** The message, the cause and the nested errors of an error are not enumerable. */
function isData([name, value, attributes]: TreeProperty, isError: boolean): boolean {
  if (typeof name !== 'string' || attributes?.flaw) return false;
  if (isLeaf(value) && value[0] === 'identity' && !isSymbol(value)) return false;
  if (attributes?.accessors && isLeaf(value) && value[0] === 'undefined') return false;
  return isError || attributes?.enumerable !== false;
}

/** The field with the position of an element, which keeps equal objects in a Set apart. */
const POSITION = `${HIDDEN_FIELD} position`;

const asElement = (data: unknown, position: number): unknown =>
  typeof data !== 'object' || data === null
    ? data
    : {
        [CLASS]: '',
        ...(Symbol.iterator in data ? { ...[...Object(data)] } : data),
        ...(Array.isArray(data) && { length: data.length }),
        [POSITION]: position,
      };
