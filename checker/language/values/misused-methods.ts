import { Map, Seq } from 'immutable';
import { describeValue } from '../errors.ts';
import { isObject, lacksReturn } from '../validators.ts';
import { isPlain } from './canonical-key.ts';
import { ProcessId } from './process-id.ts';

/*
 * Calls of methods of arrays and collections that the compiler refuses. Models also run without it, and there such a call has the same answer
 * in every state.
 */

/** Methods that people forget to call: `!votes.isEmpty` is always false. */
export const MUST_BE_CALLED = /^(isEmpty|first|last|count)$/;

const LOOKS_UP = /^(get|has|includes)$/;

/** Methods that look for a member of a Set or a key of a Map. Arrays and Lists take only numbers there. */
const LOOKS_UP_KEY = /^(get|has|delete|remove)$/;

/** Methods that use the answers of a function. */
const USES_ANSWERS = /^(some|every|filter\w*|find\w*|count|sortBy|groupBy|minBy|maxBy)$/;

/** The mistake in a call of a method, with the remedy; undefined if there is none. */
export function describeMisuse(of: object, method: string, first: unknown): string | undefined {
  if (LOOKS_UP.test(method) && isNameOfProcess(of, first)) {
    const kind = Map.isMap(of) ? 'a Map whose keys are' : 'a collection of';
    return `"${first}" from ${kind} process ids, not names. Pass an id, or use some((one) => …).`;
  }
  if (LOOKS_UP_KEY.test(method) && isObject(first) && (Array.isArray(first) || isPlain(first)))
    return `${describeValue(first)} from a ${of.constructor.name}, which compares objects and arrays by identity. Write ${method}(value({ … })), or use a List instead of an array.`;
  if (USES_ANSWERS.test(method) && typeof first === 'function' && lacksReturn(String(first)))
    return `the results of a callback that returns nothing. Write ${method}((one) => { return …; }), or remove the braces.`;
  return undefined;
}

/** Whether a text is the name of a process whose id is a key of a Map, or a member of another collection. */
function isNameOfProcess(all: object, name: unknown): boolean {
  if (typeof name !== 'string') return false;
  // Only arrays and collections have methods that look something up.
  const members = Map.isMap(all) ? all.keySeq() : Seq(all as Iterable<unknown>);
  return members.some((one) => one instanceof ProcessId && String(one) === name);
}
