/**
 * The JSON format in which snapshots store the data of fakes. `capture.ts` writes it, and `rebuild.ts` reads it. Its field names appear in
 * saved traces.
 */

import type { KindName } from './built-in-objects.ts';

/**
 * A graph of objects as JSON. It is the same for two graphs exactly if code cannot distinguish them. Objects are numbered in the order in
 * which they begin, and each later occurrence is a `ref` to that number. Classes, functions and symbols are interned, and appear by key.
 */
export type JsonTree = string | number | boolean | null | Leaf | ObjectTree;

export type Leaf =
  | readonly ['undefined']
  | readonly ['number' | 'bigint', digits: string]
  | readonly ['ref', number]
  | readonly ['identity', internedKey: string];

export interface ObjectTree {
  /** The kind of built-in object; missing for an ordinary one. */
  kind?: KindName;
  /** The key of the prototype in a `ClassTable`; missing for the default one, and null if there is none. */
  class?: string | null;
  /** The number of a pinned object, which is restored in place. */
  pin?: number;
  /** See `Kind.read`. */
  contents?: readonly JsonTree[];
  /** The own properties, in order. */
  fields?: readonly TreeProperty[];
  /** Present if no property can be added. */
  isClosed?: 'frozen' | true;
}

/** An own property. It has attributes only if it is not a writable, enumerable and configurable data property. */
export type TreeProperty = readonly [key: string | Leaf, value: JsonTree, attributes?: Attributes];

interface Attributes {
  readonly enumerable: boolean;
  readonly configurable: boolean;
  readonly writable?: boolean;
  readonly accessors?: readonly [get: JsonTree, set: JsonTree];
  /** Why the value could not be copied. Code that reads the property of a copy is rejected with this message. */
  readonly flaw?: string;
}

/** The getters of such properties, with their messages. */
export const copyErrors = new WeakMap<object, string>();

export const isLeaf = (tree: JsonTree): tree is Leaf => Array.isArray(tree);

export const UNDEFINED: Leaf = ['undefined'];

/** The value of a leaf that is neither an object nor interned. */
export function primitiveOf(leaf: Leaf): number | bigint | undefined {
  if (leaf[0] === 'number') return Number(leaf[1]);
  return leaf[0] === 'bigint' ? BigInt(leaf[1]) : undefined;
}
