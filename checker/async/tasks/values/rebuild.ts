/** Recreates a graph of objects from the JSON tree that `capture.ts` produced, so that code can run on a copy of a snapshot. */

import { abortSearch } from '../../runtime/runtime.ts';
import { clearProperties, KINDS, type Kind } from './built-in-objects.ts';
import type { ClassTable } from './class-table.ts';
import {
  copyErrors,
  isLeaf,
  type JsonTree,
  type ObjectTree,
  primitiveOf,
  type TreeProperty,
} from './tree.ts';

/**
 * Converts a tree back to a value.
 * @param pinned returns an object that is restored in place (pinned) instead of being copied
 */
export function rebuild(
  root: JsonTree,
  classes: ClassTable,
  pinned?: (pin: number) => object | undefined,
): unknown {
  const objects: (object | undefined)[] = [];

  function valueFrom(tree: JsonTree): unknown {
    if (typeof tree !== 'object' || tree === null) return tree;
    if (!isLeaf(tree)) return objectFrom(tree);
    if (tree[0] === 'ref') return objects[tree[1]];
    return tree[0] === 'identity' ? classes.get(tree[1]) : primitiveOf(tree);
  }

  function objectFrom(tree: ObjectTree): object {
    const { contents = [], fields = [] } = tree;
    const kind = tree.kind && KINDS[tree.kind];
    const original = tree.pin === undefined ? undefined : pinned?.(tree.pin);
    if (original) clearProperties(original, tree.kind);
    // An object is numbered before its contents, even if it is created from them.
    const number = objects.push(undefined) - 1;
    const object = original ?? emptyObject(tree, kind);
    objects[number] = object;
    kind?.fill?.(object, contents.map(valueFrom));
    for (const field of fields) define(object, field);
    if (!tree.isClosed) return object;
    return tree.isClosed === 'frozen' ? Object.freeze(object) : Object.preventExtensions(object);
  }

  function emptyObject(tree: ObjectTree, kind: Kind | undefined): object {
    const object = kind?.create(kind.fill ? [] : (tree.contents ?? []).map(valueFrom)) ?? {};
    if (tree.class === undefined) return object;
    const prototype = tree.class === null ? null : Object(classes.get(tree.class));
    return Object.setPrototypeOf(object, prototype);
  }

  function define(object: object, [name, tree, attributes]: TreeProperty): void {
    // A key is a string or a symbol, and accessors are functions, as when they were captured.
    const key = valueFrom(name) as PropertyKey;
    const { accessors, flaw: copyError, ...flags } = attributes ?? ORDINARY;
    const [get, set] = copyError
      ? rejectingAccessors(copyError)
      : (accessors?.map(valueFrom) ?? []);
    const descriptor = accessors || copyError ? { get, set } : { value: valueFrom(tree) };
    Reflect.defineProperty(object, key, { ...flags, ...descriptor } as PropertyDescriptor);
  }

  return valueFrom(root);
}

function rejectingAccessors(message: string): readonly unknown[] {
  const reject = () => abortSearch(message);
  copyErrors.set(reject, message);
  return [reject, reject];
}

const ORDINARY: NonNullable<TreeProperty[2]> = {
  enumerable: true,
  configurable: true,
  writable: true,
};
