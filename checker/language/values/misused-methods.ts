/**
 * Recognises calls of array and collection methods that the compiler would reject. Models also run without it, and then such a call returns
 * the same result in every state, which can make a property hold vacuously.
 */

import { Map, Seq } from 'immutable';
import { describeValue } from '../errors.ts';
import { lacksReturn } from '../validators.ts';
import { isPlain } from './canonical-key.ts';
import { ProcessId } from './process-id.ts';
import { watchedRun } from './watched-run.ts';

/** Methods that people forget to call: `!votes.isEmpty` is always false. */
export const MUST_BE_CALLED: ReadonlySet<string> = new Set(['isEmpty', 'first', 'last', 'count']);

const LOOKUPS = /^(get|has|includes)$/;

/** Methods that look for a member of a Set or a key of a Map. Arrays and Lists take only numbers there. */
const KEY_LOOKUPS = /^(get|has|delete|remove)$/;

/** Methods that use the results of a callback. */
const CALLBACK_METHODS = /^(some|every|filter\w*|find\w*|count|sortBy|groupBy|minBy|maxBy)$/;

/** Describes what is wrong with a method call, with the remedy; undefined if nothing is. @param first the first argument */
export function describeMisuse(
  receiver: object,
  method: string,
  first: unknown,
): string | undefined {
  if (typeof first === 'string' && LOOKUPS.test(method) && isNameOfProcess(receiver, first)) {
    const kind = Map.isMap(receiver) ? 'a Map whose keys are' : 'a collection of';
    return `"${first}" from ${kind} process ids, not names. Pass an id, or use some((one) => …).`;
  }
  // A watched run rejects such a lookup only if it changes a result.
  if (!watchedRun.value && KEY_LOOKUPS.test(method) && (Array.isArray(first) || isPlain(first)))
    return `${describeValue(first)} from a ${receiver.constructor.name}, which compares objects and arrays by identity. Write ${method}(value({ … })), or use a List instead of an array.`;
  if (typeof first === 'function' && CALLBACK_METHODS.test(method) && lacksReturn(String(first)))
    return `the results of a callback that returns nothing. Write ${method}((one) => { return …; }), or remove the braces.`;
  return undefined;
}

/** Whether a string is the name of a process whose id is a key of a Map, or a member of another collection. */
function isNameOfProcess(collection: object, name: string): boolean {
  // Only arrays and collections have methods that look something up.
  const members = Map.isMap(collection)
    ? collection.keySeq()
    : Seq(collection as Iterable<unknown>);
  return members.some((member) => member instanceof ProcessId && String(member) === name);
}
