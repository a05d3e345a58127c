/**
 * Recognises calls of array and collection methods that the compiler would reject. Models also run without it, and then such a call returns
 * the same result in every state, which can make a property hold vacuously.
 */

import { Map, Seq } from 'immutable';
import { describeValue } from '../errors.ts';
import { lacksReturn } from '../validators.ts';
import { isPlain } from '../values/canonical-key.ts';
import { ProcessId } from '../values/process-id.ts';
import { guess, isWatched } from './watched-run.ts';

/** Methods that people forget to call: `!votes.isEmpty` is always false. */
export const MUST_BE_CALLED: ReadonlySet<string> = new Set(['isEmpty', 'first', 'last', 'count']);

const LOOKUPS = new Set(['get', 'has', 'includes']);

/** Methods that look for a member of a Set or a key of a Map. Arrays and Lists take only numbers there. */
const KEY_LOOKUPS = new Set(['get', 'has', 'delete', 'remove']);

/** Methods that use the results of a callback. */
const CALLBACK_METHODS = /^(some|every|filter\w*|find\w*|count|sortBy|groupBy|minBy|maxBy)$/;

/** A use of an array or collection that cannot do what its author meant. */
export interface Misuse {
  /** Completes the sentence "The function reads …". */
  readonly what: string;
  readonly remedy: string;
}

/** Follows the name of the function in an error. */
export const formatMisuse = ({ what, remedy }: Misuse): string => `reads ${what}. ${remedy}`;

/**
 * Finds what is wrong with a method call.
 * @param first the first argument
 * @returns the misuse, with the argument that corrects it; undefined if nothing is wrong
 */
export function findMisuse(
  receiver: object,
  method: string,
  first: unknown,
): (Misuse & { readonly intended?: unknown }) | undefined {
  const id = typeof first === 'string' && LOOKUPS.has(method) && processNamed(receiver, first);
  if (id) {
    const kind = Map.isMap(receiver) ? 'a Map whose keys are' : 'a collection of';
    const what = `"${first}" from ${kind} process ids, not names`;
    return { what, remedy: 'Pass an id, or use some((one) => …).', intended: id };
  }
  // In a watched run, `plain-keys.ts` finds and corrects such a lookup.
  if (!isWatched() && KEY_LOOKUPS.has(method) && (Array.isArray(first) || isPlain(first)))
    return {
      what: `${describeValue(first)} from a ${receiver.constructor.name}, which compares objects and arrays by identity`,
      remedy: `Write ${method}(value({ … })), or use a List instead of an array.`,
    };
  if (typeof first === 'function' && CALLBACK_METHODS.test(method) && lacksReturn(String(first))) {
    const misuse = {
      what: 'the results of a callback that returns nothing',
      remedy: `Write ${method}((one) => { return …; }), or remove the braces.`,
    };
    return { ...misuse, intended: () => guess(formatMisuse(misuse)) };
  }
  return undefined;
}

/** The id with this name among the keys of a Map, or the members of another collection. */
function processNamed(collection: object, name: string): unknown {
  // Only arrays and collections have methods that look something up.
  const members = Map.isMap(collection)
    ? collection.keySeq()
    : Seq(collection as Iterable<unknown>);
  return members.find((member) => member instanceof ProcessId && String(member) === name);
}
