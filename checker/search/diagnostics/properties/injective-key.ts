/** Supports the warning about a `onePer` (a uniqueness check on recorded events) that cannot fail, by mutating each field of an event. */

import { ignoringErrors } from '../../../language/errors.ts';
import { isObject } from '../../../language/validators.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { mapChildren } from '../../../language/values/map-children.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { isRising } from '../../../language/values/rising.ts';

/** Whether the key of an event changes with each field of the event, so that no other event has the same key. */
export function isInjectiveKey(event: unknown, keyOf: (event: never) => unknown): boolean {
  // Events have the type that `keyOf` takes; a mutated field may have another type, for which it fails.
  const tryKeyOf = (value: unknown) => ignoringErrors(() => canonicalKey(keyOf(value as never)));
  const originalKey = tryKeyOf(event);
  for (const mutant of mutantsOf(event)) if (tryKeyOf(mutant) === originalKey) return false;
  return true;
}

/** Yields values that each differ from `value` in one leaf. */
function* mutantsOf(value: unknown): Generator<unknown, void, void> {
  const children: unknown[] = [];
  const isComposite =
    isObject(value) &&
    !(value instanceof ProcessId || isRising(value)) &&
    mapChildren(value, (child) => {
      children.push(child);
      return child;
    });
  if (children.length === 0 || !isComposite) yield differentValue(value);
  for (const [index, original] of children.entries())
    for (const mutant of mutantsOf(original)) {
      let next = 0;
      yield mapChildren(Object(value), (child) => (next++ === index ? mutant : child));
    }
}

function differentValue(value: unknown): unknown {
  switch (typeof value) {
    case 'string':
      return `${value}'`;
    case 'number':
      return value + 1;
    case 'boolean':
      return !value;
    default:
      return value === undefined ? null : undefined;
  }
}
