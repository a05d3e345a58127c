/** Detects a model function that caches its own results under an incomplete key, which would make the search unsound. */

import { isCollection, isImmutable, isRecord } from 'immutable';
import { getOrCreate } from '../../language/collections.ts';
import type { Wrap } from '../../language/model/transform.ts';
import { createFieldWatcher } from '../../language/purity/watch-fields.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { isMarkedFrozen, isPlain } from '../../language/values/canonical-key.ts';
import { recordTypeOf } from '../../language/values/record-fields.ts';
import type { AnyFunction } from '../../language/values/wrappers.ts';
import { callFunctions } from '../semantics/call-functions.ts';
import type { ModelState } from '../semantics/transition-system.ts';

/** The field names that a function read, for each object in its input. */
type Reads = ReadonlyMap<object, ReadonlySet<string>>;

/** Stands for all elements of a collection, or all fields of a Record. */
const ALL = 'the members of a collection';

/**
 * Calls each function twice with the same input, and looks for one that reads less the second time. Such a function caches its result under a
 * key that lacks part of the input. This shows only in a freshly loaded program, whose caches are empty.
 * @returns a clause that names the function and the field, or undefined if there is none
 */
export function findCachedRead(
  configuration: Configuration,
  state: ModelState,
): string | undefined {
  let found: string | undefined;
  const wrap: Wrap = (name, fn) =>
    // The wrapper has the signature of the original.
    ((...args: readonly never[]) => {
      const [result, first] = callAndRecordReads(fn, args);
      const [, second] = callAndRecordReads(fn, args);
      const field = readOnlyByFirst(first, second);
      if (field !== undefined) found ??= `${name} reads ${field} only in its first call`;
      return result;
    }) as typeof fn;
  callFunctions(configuration, [state], () => wrap);
  return found;
}

function callAndRecordReads(
  fn: AnyFunction,
  args: readonly never[],
): readonly [result: unknown, reads: Reads] {
  const reads = new Map<object, Set<string>>();
  const inputs = new Set(
    args.flatMap((argument) => [argument, ...Object.values(Object(argument))]).filter(isInput),
  );
  let isRunning = true;
  const watch = createFieldWatcher(
    {
      onRead(owner, name) {
        // Any other object was created by the function itself.
        if (!isRunning || !(isMarkedFrozen(owner) || inputs.has(owner))) return;
        const field = fieldRead(owner, name);
        if (field !== undefined) getOrCreate(reads, owner, () => new Set()).add(field);
      },
    },
    true,
  );
  const result = fn(...args.map((argument) => watch(argument) as never));
  isRunning = false;
  return [result, reads];
}

/** Whether an argument, or a part of it, is a part of the state. Contexts have functions, and always the same processes. */
const isInput = (value: unknown): value is object =>
  isCollection(value) ||
  (isPlain(value) && !Object.values(value).some((field) => typeof field === 'function'));

/** The name under which a read of a field or method is recorded; undefined if it reveals nothing about the state. */
function fieldRead(owner: object, name: string | symbol): string | undefined {
  if (isRecord(owner))
    return (
      recordTypeOf(owner).fields.find((field) => field === name) ??
      (name in owner ? ALL : undefined)
    );
  if (!isImmutable(owner) && !Array.isArray(owner))
    return typeof name === 'string' && Object.hasOwn(owner, name) ? name : undefined;
  if (name === 'size' || name === 'length') return name;
  const isElementAccess =
    typeof Reflect.get(owner, name) === 'function' || Object.hasOwn(owner, name);
  return isElementAccess && name !== 'constructor' ? ALL : undefined;
}

/** The name of something that only the first call read, preferably a field. */
function readOnlyByFirst(first: Reads, second: Reads): string | undefined {
  const missing = Array.from(first).flatMap(([owner, names]) => {
    const secondNames = second.get(owner);
    return secondNames?.has(ALL) ? [] : [...names].filter((name) => !secondNames?.has(name));
  });
  return missing.find((name) => name !== ALL) ?? missing[0];
}
