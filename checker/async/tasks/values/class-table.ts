/** Classes, functions and symbols cannot be copied into a snapshot, so a snapshot refers to them by keys that this table assigns. */

import { ModelError } from '../../../language/errors.ts';
import { currentRuntime } from '../../runtime/runtime.ts';

/** A prototype, a function or a symbol: a snapshot refers to it instead of copying it. */
export type Identity = object | symbol;

/** The prefix of the keys of `Symbol.for`. */
const REGISTERED = '@';

/**
 * Interns the classes, functions and symbols in the snapshots of one fake. Keys consist of a name and a count of earlier entries with that
 * name, as in `Row#1`, so they are the same in every process. Global classes need no table, and have no count.
 */
export class ClassTable {
  readonly #byKey = new Map<string, Identity>();
  readonly #keys = new Map<Identity, string>();
  /** The keys of entries that are known to outlive a replay. */
  readonly #stable = new Set<string>();
  /** What each replay of a task has passed to the fake, by key. */
  readonly #byReplay = new WeakMap<object, Map<string, Identity>>();
  /** The replay in which a task first passed each class. */
  readonly #firstReplays = new WeakMap<object, object>();
  /** Long snapshots, by their keys. */
  readonly longSnapshots = new Map<string, string>();
  /** The prototypes whose instances have survived a snapshot. */
  readonly verified = new WeakSet<object>();

  has(identity: Identity): boolean {
    return this.#keys.has(identity);
  }

  /** The key of something that the fake holds or returns. */
  keyOf(identity: Identity): string {
    const existingKey = globalKeyOf(identity) ?? this.#keys.get(identity);
    const key = existingKey ?? this.#keyLike(identity, (candidate) => !this.#stable.has(candidate));
    if (existingKey === undefined) this.#assign(key, identity);
    this.#stable.add(key);
    return key;
  }

  /**
   * The key of something that a task passes to the fake. A class that the task declares or loads is a new one in each replay, so it gets the
   * key of an earlier class with the same name and source.
   * @throws ModelError if that was wrong, because both classes outlive a replay
   */
  keyOfArgument(identity: Identity): string {
    const global = globalKeyOf(identity);
    if (global !== undefined) return global;
    const replay = currentRuntime() ?? this;
    const argumentsByKey = this.#byReplay.get(replay) ?? new Map<string, Identity>();
    const canShare = (key: string) => (argumentsByKey.get(key) ?? identity) === identity;
    const key = this.#keys.get(identity) ?? this.#keyLike(identity, canShare);
    if (!this.#byKey.has(key)) this.#assign(key, identity);
    this.#byReplay.set(replay, argumentsByKey.set(key, identity));
    if (typeof identity === 'symbol') return key;
    if (!this.#firstReplays.has(identity)) this.#firstReplays.set(identity, replay);
    if (this.#firstReplays.get(identity) === replay) return key;
    if (this.#byKey.get(key) !== identity && this.#stable.has(key))
      throw new ModelError(
        `two classes named ${nameOf(identity)} have the same source, and Holds cannot tell them apart in the arguments of a fake. Declare a subclass with its own name for one of them.`,
      );
    this.#assign(key, identity);
    this.#stable.add(key);
    return key;
  }

  /** @throws ModelError if only another process has seen it */
  get(key: string): Identity {
    if (key.startsWith(REGISTERED)) return Symbol.for(key.slice(1));
    if (!key.includes('#')) return Reflect.get(globalThis, key).prototype;
    const identity = this.#byReplay.get(currentRuntime() ?? this)?.get(key) ?? this.#byKey.get(key);
    if (identity === undefined) throw new ModelError(`${nameIn(key)} is unknown in this process.`);
    return identity;
  }

  #assign(key: string, identity: Identity): void {
    const previous = this.#byKey.get(key);
    if (previous !== undefined) this.#keys.delete(previous);
    this.#byKey.set(key, identity);
    this.#keys.set(identity, key);
  }

  /** The first key that can be shared with something of the same source, or else a new one. */
  #keyLike(identity: Identity, canShare: (key: string) => boolean): string {
    for (let count = 1; ; count++) {
      const key = `${nameOf(identity)}#${count}`;
      const other = this.#byKey.get(key);
      if (other === undefined || (canShare(key) && sourceOf(other) === sourceOf(identity)))
        return key;
    }
  }
}

const declarationOf = (identity: Identity): unknown =>
  typeof identity === 'object' ? identity.constructor : identity;

const sourceOf = (identity: Identity): string => String(declarationOf(identity));

export function nameOf(identity: Identity): string {
  if (typeof identity === 'symbol') return String(identity);
  const { name }: { name?: unknown } = Object(declarationOf(identity));
  return typeof name === 'string' ? name : '';
}

/** The name in a key. */
export const nameIn = (key: string): string => key.replace(/#\d+$/, '');

function globalKeyOf(identity: Identity): string | undefined {
  if (typeof identity === 'symbol') {
    const name = Symbol.keyFor(identity);
    return name === undefined ? undefined : REGISTERED + name;
  }
  const name = nameOf(identity);
  return Reflect.get(globalThis, name)?.prototype === identity ? name : undefined;
}
