/** Rejects the keys of a history file that would assign an operation to the wrong object, where it could hide a stale read. */

import { hasSameContent } from '../../language/linearizability/contents.ts';
import { isObject } from '../../language/validators.ts';

/** @throws Error if a completion has a key, and it is not that of its invocation */
export function validateCompletedKey(completed: unknown, invoked: unknown, line: number): void {
  if (completed == null || hasSameContent(completed, invoked)) return;
  const expected = invoked == null ? 'none' : `the key ${formatKey(invoked)}`;
  throw new Error(
    `it has the key ${formatKey(completed)}, but its invocation in line ${line} has ${expected}`,
  );
}

/** Returns a function that throws if a key differs from an earlier one only in its type, as `7` does from `"7"`. */
export function keyTypeValidator(): (key: unknown, line: number) => void {
  const earlier = new Map<string, { readonly key: unknown; readonly line: number }>();
  return (key, line) => {
    if (key == null) return;
    const text = JSON.stringify(key, (_, part) => (isObject(part) ? part : String(part)));
    const first = earlier.get(text);
    if (first === undefined) earlier.set(text, { key, line });
    else if (!hasSameContent(key, first.key))
      throw new Error(
        `it has the key ${formatKey(key)}, but line ${first.line} has ${formatKey(first.key)}. These would be separate keys, so write both in the same way`,
      );
  };
}

const formatKey = (key: unknown): string =>
  JSON.stringify(key, (_, part) => (typeof part === 'bigint' ? `${part}n` : part));
