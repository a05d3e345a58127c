/**
 * Distinguishes a TypeError or ReferenceError that the user's code throws on purpose from one that reveals a bug. Only the latter is a
 * violation.
 */

import { userFrames } from '../../language/findings/stack.ts';
import { isReplaced, REPLACED } from '../runtime/patch.ts';
import { currentRuntime } from '../runtime/runtime.ts';
import { shared } from '../runtime/shared.ts';

/** The errors that usually mean a bug, because JavaScript raises them. */
export const BUG_CLASSES = ['TypeError', 'ReferenceError'] as const;

/** The stack of the `new` that created each error. A package may edit the error's own stack to blame its caller. */
const sites = shared('holds.errorSites', () => new WeakMap<object, object>());

/** Records who constructs these errors. JavaScript and Node.js create theirs without the global constructors. */
export function watchBugClasses(): void {
  for (const name of BUG_CLASSES) {
    if (isReplaced(globalThis[name])) continue;
    const original = globalThis[name];
    const create = (args: readonly unknown[], subclass: object, entry: object): object => {
      const [error, site] = [Reflect.construct(original, args, Object(subclass)), {}];
      for (const target of currentRuntime() ? [error, site] : [error])
        Error.captureStackTrace?.(target, Object(entry));
      sites.set(error, site);
      return error;
    };
    const apply = (_: unknown, __: unknown, args: readonly unknown[]): object =>
      create(args, original, apply);
    const construct = (_: unknown, args: readonly unknown[], subclass: object): object =>
      subclass === watched ? create(args, original, construct) : create(args, subclass, subclass);
    const has = (_: unknown, key: string | symbol) => key === REPLACED || key in original;
    const watched = new Proxy(original, { apply, construct, has });
    Reflect.set(original.prototype, 'constructor', watched);
    Reflect.set(globalThis, name, watched);
  }
}

/** Whether the user's own code has constructed this error. Its subclasses may be older than `watchBugClasses`. */
export function isDeliberate(error: Error): boolean {
  const isSubclass = error.constructor?.name !== error.name;
  const { stack } = Object(sites.get(error) ?? (isSubclass ? error : {}));
  const innermost = /^\s+at .*/m.exec(stack ?? '')?.[0];
  return userFrames({ stack: innermost }).length > 0;
}
