/** Classes, functions and symbols cannot be copied into a snapshot, so a snapshot refers to them by keys that this table assigns. */

import { getOrCreate } from '../../../language/collections.ts';
import { ModelError } from '../../../language/errors.ts';
import { currentRuntime } from '../../runtime/runtime.ts';

/** A prototype, a function or a symbol: a snapshot refers to it instead of copying it. */
export type Internable = object | symbol;

/** The prefix of the keys of `Symbol.for`. */
const REGISTERED = '@';

/**
 * Interns the classes, functions and symbols in the snapshots of one fake. Keys consist of a name and a count of earlier entries with that
 * name, as in `Row#1`, so they are the same in every process. Global classes need no table, and have no count.
 */
export class ClassTable {
  readonly #byKey = new Map<string, Internable>();
  readonly #keys = new Map<Internable, string>();
  /** The keys of entries that are known to outlive a replay. */
  readonly #stable = new Set<string>();
  /** What each replay of a task has passed to the fake, by key. */
  readonly #byReplay = new WeakMap<object, Map<string, Internable>>();
  /** The replay in which a task first passed each class. */
  readonly #firstReplays = new WeakMap<object, object>();
  /** Long snapshots, by their keys. */
  readonly longSnapshots = new Map<string, string>();
  /** The prototypes whose instances have survived a snapshot. */
  readonly verified = new WeakSet<object>();

  has(value: Internable): boolean {
    return this.#keys.has(value);
  }

  /** The key of something that the fake holds or returns. */
  keyOf(value: Internable): string {
    const existingKey = globalKeyOf(value) ?? this.#keys.get(value);
    const key = existingKey ?? this.#findKey(value, (candidate) => !this.#stable.has(candidate));
    if (existingKey === undefined) this.#assign(key, value);
    this.#stable.add(key);
    return key;
  }

  /**
   * The key of something that a task passes to the fake. A class that the task declares or loads is a new one in each replay, so it gets the
   * key of an earlier class with the same name and source.
   * @throws ModelError if that was wrong, because both classes outlive a replay
   */
  keyOfArgument(value: Internable): string {
    const global = globalKeyOf(value);
    if (global !== undefined) return global;
    const replay = currentRuntime() ?? this;
    const argumentsByKey = this.#byReplay.get(replay) ?? new Map<string, Internable>();
    const canShare = (key: string) => (argumentsByKey.get(key) ?? value) === value;
    const key = this.#keys.get(value) ?? this.#findKey(value, canShare);
    if (!this.#byKey.has(key)) this.#assign(key, value);
    this.#byReplay.set(replay, argumentsByKey.set(key, value));
    if (typeof value === 'symbol') return key;
    if (getOrCreate(this.#firstReplays, value, () => replay) === replay) return key;
    if (this.#byKey.get(key) !== value && this.#stable.has(key))
      throw new ModelError(
        `two classes named ${nameOf(value)} have the same source, and Holds cannot tell them apart in the arguments of a fake. Declare a subclass with its own name for one of them.`,
      );
    this.#assign(key, value);
    this.#stable.add(key);
    return key;
  }

  /** @throws ModelError if only another process has seen it */
  get(key: string): Internable {
    if (key.startsWith(REGISTERED)) return Symbol.for(key.slice(1));
    if (!key.includes('#')) return Reflect.get(globalThis, key).prototype;
    const value = this.#byReplay.get(currentRuntime() ?? this)?.get(key) ?? this.#byKey.get(key);
    if (value === undefined) throw new ModelError(`${nameIn(key)} is unknown in this process.`);
    return value;
  }

  #assign(key: string, value: Internable): void {
    const previous = this.#byKey.get(key);
    if (previous !== undefined) this.#keys.delete(previous);
    this.#byKey.set(key, value);
    this.#keys.set(value, key);
  }

  /** The first key that can be shared with something of the same source, or else a new one. */
  #findKey(value: Internable, canShare: (key: string) => boolean): string {
    for (let count = 1; ; count++) {
      const key = `${nameOf(value)}#${count}`;
      const other = this.#byKey.get(key);
      if (other === undefined || (canShare(key) && sourceOf(other) === sourceOf(value))) return key;
    }
  }
}

const declarationOf = (value: Internable): unknown =>
  typeof value === 'object' ? value.constructor : value;

const sourceOf = (value: Internable): string => String(declarationOf(value));

export function nameOf(value: Internable): string {
  if (typeof value === 'symbol') return String(value);
  const { name }: { name?: unknown } = Object(declarationOf(value));
  return typeof name === 'string' ? name : '';
}

/** The name in a key. */
export const nameIn = (key: string): string => key.replace(/#\d+$/, '');

function globalKeyOf(value: Internable): string | undefined {
  if (typeof value === 'symbol') {
    const name = Symbol.keyFor(value);
    return name === undefined ? undefined : REGISTERED + name;
  }
  const name = nameOf(value);
  return Reflect.get(globalThis, name)?.prototype === value ? name : undefined;
}
