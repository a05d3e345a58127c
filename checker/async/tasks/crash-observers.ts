/** Finds the fakes that have an `[onCrash]` method, which may be nested in other fakes. */

import { isObject } from '../../language/validators.ts';
import { onCrash } from '../caller.ts';
import { isNestedFake, memberAt } from './values/members.ts';

/** The paths from some fakes to those that observe crashes, outermost first. A fake that has several paths is listed once. */
export function crashObservers(
  roots: readonly object[],
): readonly (readonly [fake: object, path: readonly string[]])[] {
  const paths = new Map<object, readonly string[]>(roots.map((root) => [root, []]));
  for (const [fake, path] of paths)
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(fake)))
      if (isObject(value) && !paths.has(value) && (onCrash in value || isNestedFake(value)))
        paths.set(value, [...path, name]);
  return [...paths].filter(([fake]) => onCrash in fake);
}

/**
 * Whether a crash ends the session in which a method is called, because the method's fake or one around it observes crashes.
 * @param method has a dotted name if it belongs to a nested fake, as in `lock.take`
 */
export const isInSession = (root: object | undefined, method: string): boolean =>
  method
    .split('.')
    .some((_, depth, path) => onCrash in Object(memberAt(root, path.slice(0, depth))));
