/**
 * The proxy that a model function receives for a Map keyed by process ids, of which the engine stores each entry in its own slot of the
 * state vector. It records which entries are read and written, so that the call can be memoised by those alone.
 */

import { is, Map } from 'immutable';
import type { ProcessId } from '../../../language/values/process-id.ts';
import { PROXY_TARGET } from '../../../language/values/state-value.ts';
import { activeCloner } from '../memo/call-context.ts';
import type { Reader } from '../memo/components.ts';
import type { Field } from './slots.ts';
import { GENERIC } from './tracked-collection.ts';

/** The new values, indexed like the keys. Other positions are `UNCHANGED` or beyond the end. */
type Changes = readonly unknown[];
type Callback = (this: unknown, value: unknown, key: ProcessId, map: unknown) => unknown;

/** A field that holds a Map keyed by process ids, with the reader of its slots. */
interface Source {
  readonly field: Field;
  readonly keys: readonly ProcessId[];
  readonly reader: Reader;
  /** During a purity test, the clones of the values read so far, indexed like the keys. */
  readonly copies: unknown[];
}

/** The property through which a proxy exposes its handler. Testing for a Map instead would read all keys. */
const HANDLER = Symbol('handler');

/** The handler of a value that derives from a tracked Map. With it, updating one key writes only one slot. */
export const trackedProcessMapOf = (value: unknown): TrackedProcessMap | undefined =>
  typeof value === 'object' && value !== null ? Reflect.get(value, HANDLER) : undefined;

const EMPTY = Map<ProcessId, unknown>();
const NO_CHANGES: Changes = [];
const UNCHANGED = Symbol('unchanged');

/**
 * A Map keyed by process ids that reads as few slots as it can. An operation on a key reads one slot, and `every`, `some`, `includes` and
 * `forEach` stop as early as possible. Other methods, and the insertion of a new key, read all slots.
 */
export class TrackedProcessMap implements ProxyHandler<Map<ProcessId, unknown>> {
  readonly #source: Source;
  readonly #changes: Changes;
  /** The real Map, built when a method first needs it. */
  #materialised: Map<ProcessId, unknown> | undefined;
  #map: Map<ProcessId, unknown> | undefined;

  private constructor(source: Source, changes: Changes) {
    this.#source = source;
    this.#changes = changes;
  }

  static mapOf(source: Source, changes: Changes = NO_CHANGES): Map<ProcessId, unknown> {
    const handler = new TrackedProcessMap(source, changes);
    // The target has no properties of its own, so that a model may freeze it or the shared empty Map.
    const map = new Proxy<Map<ProcessId, unknown>>(Object.create(EMPTY), handler);
    handler.#map = map;
    return map;
  }

  get field(): Field {
    return this.#source.field;
  }

  /** Alternating slots and new ids. */
  writes(): readonly number[] {
    const { field, reader } = this.#source;
    const changes = this.#changes;
    const writes: number[] = [];
    for (let index = 0; index < changes.length; index++) {
      if (changes[index] === UNCHANGED) continue;
      const id = field.values.idOf(changes[index]);
      // An equal value changes nothing, even if it is another object. `peek` is enough because `#set` has recorded the read.
      if (reader.peek(field.slot + index) !== id) writes.push(field.slot + index, id);
    }
    return writes;
  }

  get(_: unknown, name: string | symbol): unknown {
    switch (name) {
      case PROXY_TARGET:
        return this.#materialise();
      case HANDLER:
        return this;
      case 'get':
        return this.#get.bind(this);
      case 'has':
        return this.#has.bind(this);
      case 'set':
        return this.#set.bind(this);
      case 'update':
        return this.#update.bind(this);
      case 'map':
        return this.#mapValues.bind(this);
      case 'every':
        return this.#every.bind(this);
      case 'some':
        return this.#some.bind(this);
      case 'forEach':
        return this.#forEach.bind(this);
      case 'includes':
      case 'contains':
        return this.#includes.bind(this);
      case 'constructor':
        return Map;
      case 'size':
        return this.#source.keys.length;
      default:
        return typeof name === 'string' && GENERIC.test(name)
          ? Reflect.get(EMPTY, name)
          : this.#delegatedMember(name);
    }
  }

  #get(key: ProcessId, fallback?: unknown): unknown {
    const index = this.#indexOf(key);
    return index < 0 ? fallback : this.#at(index);
  }

  /** The purity checks wrap `indexOf` and `includes` of arrays during a search, which makes them slow. */
  #indexOf(key: ProcessId): number {
    const { keys } = this.#source;
    for (let index = 0; index < keys.length; index++) if (keys[index] === key) return index;
    return -1;
  }

  #at(index: number): unknown {
    const changes = this.#changes;
    if (index < changes.length && changes[index] !== UNCHANGED) return changes[index];
    const { field, reader, copies } = this.#source;
    const id = reader.read(field.slot + index);
    if (activeCloner.value === undefined) return field.values.valueOf(id);
    copies[index] ??= field.values.inputOf(id);
    return copies[index];
  }

  #has(key: ProcessId): boolean {
    return this.#indexOf(key) >= 0;
  }

  #set(key: ProcessId, value: unknown): Map<ProcessId, unknown> {
    const index = this.#indexOf(key);
    if (index < 0) return this.#materialise().set(key, value);
    // Immutable.js does the same, and an action may rely on it to detect that nothing changed.
    if (this.#at(index) === value) return this.#map!;
    const changes = this.#changes.slice();
    while (changes.length <= index) changes.push(UNCHANGED);
    changes[index] = value;
    return TrackedProcessMap.mapOf(this.#source, changes);
  }

  #mapValues(callback: Callback, self?: unknown): Map<ProcessId, unknown> {
    const values = this.#source.keys.map((key, index) =>
      callback.call(self, this.#at(index), key, this.#map),
    );
    const isSame = values.every((value, index) => value === this.#at(index));
    return isSame ? this.#map! : TrackedProcessMap.mapOf(this.#source, values);
  }

  /** `update(updater)`, `update(key, updater)` or `update(key, otherwise, updater)`, as in Immutable.js. */
  #update(...args: readonly unknown[]): unknown {
    // In these signatures, the first of several arguments is the key and the last is the updater.
    const key = args[0] as ProcessId;
    if (args.length === 1 || !this.#has(key))
      return Reflect.apply(this.#materialise().update, this.#materialise(), args);
    const updater = args.at(-1) as (value: unknown) => unknown;
    return this.#set(key, updater(this.#get(key)));
  }

  #every(callback: Callback, self?: unknown): boolean {
    return this.#source.keys.every((key) => callback.call(self, this.#get(key), key, this.#map));
  }

  #some(callback: Callback, self?: unknown): boolean {
    return this.#source.keys.some((key) => callback.call(self, this.#get(key), key, this.#map));
  }

  /** Stops at the first `false`, and returns the number of visited entries, as in Immutable.js. */
  #forEach(callback: Callback, self?: unknown): number {
    const { keys } = this.#source;
    const last = keys.findIndex(
      (key) => callback.call(self, this.#get(key), key, this.#map) === false,
    );
    return last < 0 ? keys.length : last + 1;
  }

  #includes(value: unknown): boolean {
    return this.#source.keys.some((key) => is(this.#get(key), value));
  }

  #delegatedMember(name: string | symbol): unknown {
    const map = this.#materialise();
    const member: unknown = Reflect.get(map, name);
    if (typeof member !== 'function') return member;
    return (...args: readonly unknown[]) => {
      const result: unknown = Reflect.apply(member, map, args);
      return result === map ? this.#map : result;
    };
  }

  #materialise(): Map<ProcessId, unknown> {
    this.#materialised ??= Map(
      this.#source.keys.map((key): [ProcessId, unknown] => [key, this.#get(key)]),
    );
    return this.#materialised;
  }
}
