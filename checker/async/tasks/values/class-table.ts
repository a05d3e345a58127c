/** Classes, functions and symbols cannot be copied into a snapshot, so a snapshot refers to them by keys that this table assigns. */

import { ModelError } from '../../../language/errors.ts';
import { currentRuntime } from '../../runtime/runtime.ts';

/** A prototype, a function or a symbol: a snapshot refers to it instead of copying it. */
export type Identity = object | symbol;

/** The prefix of the keys of `Symbol.for`. */
const REGISTERED = '@';

/**
 * Gives the classes, functions and symbols in the snapshots of one fake their keys. A key is a name and a count of earlier identities with that
 * name, as in `Row#1`, so it is the same in every process. Global classes need no table, and have no count.
 */
export class ClassTable {
  readonly #byKey = new Map<string, Identity>();
  readonly #keys = new Map<Identity, string>();
  /** The keys of identities that are known to outlive a replay. */
  readonly #stable = new Set<string>();
  /** What each replay of a task has passed to the fake, by key. */
  readonly #ofReplays = new WeakMap<object, Map<string, Identity>>();
  /** The replay in which a task first passed each class. */
  readonly #firstReplays = new WeakMap<object, object>();
  /** Long snapshots, by their keys. */
  readonly texts = new Map<string, string>();
  /** The prototypes whose instances have survived a snapshot. */
  readonly verified = new WeakSet<object>();

  has(thing: Identity): boolean {
    return this.#keys.has(thing);
  }

  /** The key of something that the fake holds or returns. */
  keyOf(thing: Identity): string {
    const known = globalKeyOf(thing) ?? this.#keys.get(thing);
    const key = known ?? this.#keyLike(thing, (one) => !this.#stable.has(one));
    if (known === undefined) this.#assign(key, thing);
    this.#stable.add(key);
    return key;
  }

  /**
   * The key of something that a task passes to the fake. A class that the task declares or loads is a new one in each replay, so it gets the
   * key of an earlier class with the same name and source.
   * @throws ModelError if that was wrong, because both classes outlive a replay
   */
  keyOfArgument(thing: Identity): string {
    const global = globalKeyOf(thing);
    if (global !== undefined) return global;
    const replay = currentRuntime() ?? this;
    const passed = this.#ofReplays.get(replay) ?? new Map<string, Identity>();
    const key =
      this.#keys.get(thing) ?? this.#keyLike(thing, (one) => (passed.get(one) ?? thing) === thing);
    if (!this.#byKey.has(key)) this.#assign(key, thing);
    this.#ofReplays.set(replay, passed.set(key, thing));
    if (typeof thing === 'symbol') return key;
    if (!this.#firstReplays.has(thing)) this.#firstReplays.set(thing, replay);
    if (this.#firstReplays.get(thing) === replay) return key;
    if (this.#byKey.get(key) !== thing && this.#stable.has(key))
      throw new ModelError(
        `two classes named ${nameOf(thing)} have the same source, and Holds cannot tell them apart in the arguments of a fake. Declare a subclass with its own name for one of them.`,
      );
    this.#assign(key, thing);
    this.#stable.add(key);
    return key;
  }

  /** @throws ModelError if only another process has seen it */
  get(key: string): Identity {
    if (key.startsWith(REGISTERED)) return Symbol.for(key.slice(1));
    if (!key.includes('#')) return Reflect.get(globalThis, key).prototype;
    const thing = this.#ofReplays.get(currentRuntime() ?? this)?.get(key) ?? this.#byKey.get(key);
    if (thing === undefined) throw new ModelError(`${nameIn(key)} is unknown in this process.`);
    return thing;
  }

  #assign(key: string, thing: Identity): void {
    const earlier = this.#byKey.get(key);
    if (earlier !== undefined) this.#keys.delete(earlier);
    this.#byKey.set(key, thing);
    this.#keys.set(thing, key);
  }

  /** The first key that can be shared with something of the same source, or else a new one. */
  #keyLike(thing: Identity, canShare: (key: string) => boolean): string {
    for (let count = 1; ; count++) {
      const key = `${nameOf(thing)}#${count}`;
      const other = this.#byKey.get(key);
      if (other === undefined || (canShare(key) && sourceOf(other) === sourceOf(thing))) return key;
    }
  }
}

const declarationOf = (thing: Identity): unknown =>
  typeof thing === 'object' ? thing.constructor : thing;

const sourceOf = (thing: Identity): string => String(declarationOf(thing));

export function nameOf(thing: Identity): string {
  if (typeof thing === 'symbol') return String(thing);
  const { name }: { name?: unknown } = Object(declarationOf(thing));
  return typeof name === 'string' ? name : '';
}

/** The name in a key. */
export const nameIn = (key: string): string => key.replace(/#\d+$/, '');

function globalKeyOf(thing: Identity): string | undefined {
  if (typeof thing === 'symbol') {
    const name = Symbol.keyFor(thing);
    return name === undefined ? undefined : REGISTERED + name;
  }
  const name = nameOf(thing);
  return Reflect.get(globalThis, name)?.prototype === thing ? name : undefined;
}
