/** The built-in sequential specifications against which linearizability is checked: registers, a counter, a queue, a map and a lock. */

import { List, Map } from 'immutable';
import { isBytes } from '../values/native-types.ts';
import type { ProcessId } from '../values/process-id.ts';
import { hasSameContent } from './contents.ts';
import type { AnyObject, Call, SequentialObject } from './sequential-object.ts';

/** The response to a call that returns no value. With `okIsAnything`, a real store may return any value in its place. */
export const OK = 'ok';

type Ok = typeof OK;
type Read = { readonly kind: 'read' };
type Write<Value> = { readonly kind: 'write'; readonly value: Value };
type CompareAndSet<Value> = {
  readonly kind: 'compareAndSet';
  readonly expected: Value;
  readonly value: Value;
};
type Add = { readonly kind: 'add' | 'fetchAndAdd'; readonly amount: number };
type Enqueue<Value> = { readonly kind: 'enqueue'; readonly value: Value };
type Dequeue = { readonly kind: 'dequeue' };
type Put<Key, Value> = { readonly kind: 'put'; readonly key: Key; readonly value: Value };
type ByKey<Key> = { readonly kind: 'get' | 'remove'; readonly key: Key };
type LockCall = { readonly kind: 'acquire' | 'tryAcquire' | 'release' };

/** The names of the built-in specifications that treat all clients alike, by their `apply`, which a user's copy may replace. */
const anonymousObjects = new WeakMap<object, string>();

function anonymous<Specification extends { readonly name: string; readonly apply: object }>(
  object: Specification,
): Specification {
  anonymousObjects.set(object.apply, object.name);
  return object;
}

/** What the check of a recorded history may assume about a sequential specification. */
export interface ObjectTraits {
  readonly ignoresClient?: boolean;
  readonly isEmptyQueue?: boolean;
}

export const traitsOf = ({ apply, initial }: AnyObject): ObjectTraits => ({
  ignoresClient: anonymousObjects.has(apply),
  isEmptyQueue: anonymousObjects.get(apply) === 'queue' && List().equals(initial),
});

/**
 * Returns the sequential specification of a register, which holds one value.
 * @param initial the value before the first write. If it is `null`, give the type: `register<string | null>(null)`.
 */
export const register = <Value>(
  initial: Value,
): SequentialObject<Read | Write<Value>, Value | Ok, Value> =>
  anonymous({
    name: 'register',
    okIsAnything: true,
    initial,
    apply: (value, call) => {
      if (call.kind === 'read') return [value, value];
      return call.kind === 'write' ? [call.value, OK] : unknownCall(call);
    },
  });

/**
 * Returns the sequential specification of a register with compare-and-set.
 * @param initial the value before the first write
 */
export const casRegister = <Value>(
  initial: Value,
): SequentialObject<Read | Write<Value> | CompareAndSet<Value>, Value | Ok | boolean, Value> =>
  anonymous({
    name: 'compare-and-set register',
    okIsAnything: true,
    initial,
    apply: (value, call) => {
      if (call.kind === 'read') return [value, value];
      if (call.kind === 'write') return [call.value, OK];
      if (call.kind !== 'compareAndSet') return unknownCall(call);
      return hasSameContent(call.expected, value) ? [call.value, true] : [value, false];
    },
  });

/**
 * Returns the sequential specification of a counter that starts at 0. It has `read`, `add`, and `fetchAndAdd`, which returns the
 * previous value.
 */
export const counter = (): SequentialObject<Read | Add, number | Ok, number> =>
  anonymous({
    name: 'counter',
    okIsAnything: true,
    initial: 0,
    apply: (value, call) => {
      if (call.kind === 'read') return [value, value];
      if (call.kind === 'add') return [value + call.amount, OK];
      return call.kind === 'fetchAndAdd' ? [value + call.amount, value] : unknownCall(call);
    },
  });

/**
 * Returns the sequential specification of a first-in, first-out queue that starts empty. It has `enqueue`, and `dequeue`, which returns
 * null if the queue is empty.
 */
export const queue = <Value>(): SequentialObject<
  Enqueue<Value> | Dequeue,
  Value | Ok | null,
  List<Value>
> =>
  anonymous({
    name: 'queue',
    okIsAnything: true,
    initial: List(),
    apply: (items, call) => {
      if (call.kind === 'enqueue') return [items.push(call.value), OK];
      return call.kind === 'dequeue' ? [items.shift(), items.first(null)] : unknownCall(call);
    },
  });

/**
 * Returns the sequential specification of a key-value store that starts empty. It has `put`, `remove`, and `get`, which returns null for
 * a key without a value.
 */
export const keyValueMap = <Key, Value>(): SequentialObject<
  Put<Key, Value> | ByKey<Key>,
  Value | Ok | null,
  Map<Key, Value>
> =>
  anonymous({
    name: 'map',
    okIsAnything: true,
    initial: Map(),
    apply: (entries, call) => {
      // Immutable.js compares dates by content, but bytes by identity.
      const key = isBytes(call.key)
        ? (entries.findKey((_, other) => hasSameContent(other, call.key)) ?? call.key)
        : call.key;
      if (call.kind === 'put') return [entries.set(key, call.value), OK];
      if (call.kind === 'remove') return [entries.remove(key), OK];
      return call.kind === 'get' ? [entries, entries.get(key) ?? null] : unknownCall(call);
    },
    key: ({ key }) => key,
  });

/**
 * Returns the sequential specification of a lock that one client can hold at a time. `acquire` blocks until it is free, `tryAcquire`
 * returns whether it was, and only the holder can `release` it.
 */
export const lock = (): SequentialObject<LockCall, Ok | boolean, ProcessId | null> => ({
  name: 'lock',
  okIsAnything: true,
  initial: null,
  apply: (holder, { kind }, client) => {
    if (kind === 'release') return holder === client ? [null, OK] : undefined;
    if (kind === 'tryAcquire') return holder === null ? [client, true] : [holder, false];
    if (kind !== 'acquire') return unknownCall({ kind });
    return holder === null ? [client, OK] : undefined;
  },
});

/** The compiler catches unknown calls in models, but not in recorded histories. */
function unknownCall({ kind }: Call): never {
  throw new Error(`it has no operation named ${kind}`);
}
