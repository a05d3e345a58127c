/** Changes one leaf of a value at a time, to find out which parts of its input a function depends on. */

import { isObject } from '../../../language/validators.ts';
import { mapChildren } from '../../../language/values/map-children.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { isRising } from '../../../language/values/rising.ts';

/** The items, keys and fields of a value. A leaf has none. */
export function childValuesOf(value: unknown): readonly unknown[] {
  const children: unknown[] = [];
  if (isObject(value) && !(value instanceof ProcessId || isRising(value)))
    mapChildren(value, (child) => {
      children.push(child);
      return child;
    });
  return children;
}

/** Yields values that each differ from `value` in one leaf. */
export function* withOneLeafReplaced(
  value: unknown,
  replacementsOf: (leaf: unknown) => readonly unknown[],
): Generator<unknown, void, void> {
  const children = childValuesOf(value);
  if (children.length === 0) yield* replacementsOf(value);
  for (const [index, original] of children.entries())
    for (const changed of withOneLeafReplaced(original, replacementsOf)) {
      let next = 0;
      yield mapChildren(Object(value), (child) => (next++ === index ? changed : child));
    }
}
