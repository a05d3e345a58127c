import { Map as ImmutableMap } from 'immutable';
import { getOrCreate } from '../../../language/collections.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { ownFieldsOf } from '../../../language/values/value.ts';

interface Trie {
  index: number;
  readonly children: Map<unknown, Trie>;
}

const emptyTrie = (): Trie => ({ index: -1, children: new Map() });
const MISSING = emptyTrie();

const findChild = ({ children }: Trie, edge: unknown): Trie => children.get(edge) ?? MISSING;
const addChild = ({ children }: Trie, edge: unknown): Trie =>
  getOrCreate(children, edge, emptyTrie);

/**
 * Maps the keys of a split collection to their indices. Two keys are equal exactly if they are equal for Immutable.js. Most keys are
 * simple: primitives, process ids, and `value` records of simple keys. A trie finds these several times as fast as hashing and comparing.
 */
export class KeyIndex {
  readonly #all = ImmutableMap<unknown, number>().asMutable();
  /** Undefined once a key is not simple, because it may equal a simple one. */
  #trie: Trie | undefined = emptyTrie();

  /** Returns -1 for an unknown key. */
  get(key: unknown): number {
    const node = this.#trie && descend(this.#trie, key, findChild);
    return node?.index ?? this.#all.get(key, -1);
  }

  set(key: unknown, index: number): void {
    this.#all.set(key, index);
    const node = this.#trie && descend(this.#trie, key, addChild);
    if (node === undefined) this.#trie = undefined;
    else node.index = index;
  }
}

/** Follows one edge for each record type and each leaf of a key. Returns undefined if it meets a part that is not simple. */
function descend(from: Trie, key: unknown, childOf: typeof findChild): Trie | undefined {
  if (typeof key !== 'object' || key === null) return childOf(from, key);
  const names = ownFieldsOf(key);
  if (names === undefined) return key instanceof ProcessId ? childOf(from, key) : undefined;
  const fields: Readonly<Record<string, unknown>> = Object(key);
  let node: Trie | undefined = childOf(from, names);
  for (const name of names) {
    if (node === undefined || node === MISSING) break;
    node = descend(node, fields[name], childOf);
  }
  return node;
}
