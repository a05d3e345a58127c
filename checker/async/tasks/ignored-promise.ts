/**
 * Detects calls of a fake that the code treats as synchronous, because it never awaits their promise. Such calls keep their
 * order with snapshots, and are never slow.
 */

import { memberAt } from './values/members.ts';

/** Whether a method of a fake, which may be nested, is declared without `async`. */
export function isPlainMethod(fake: object | undefined, method: string): boolean {
  const body = memberAt(fake, method.split('.'));
  return typeof body === 'function' && Object.getPrototypeOf(body) === Function.prototype;
}

/** Reports when code waits for a promise. `await` bypasses `then`, but it reads `constructor`. */
export function onAwait(promise: Promise<unknown>, report: () => void): void {
  for (const name of ['constructor', 'then'] as const) {
    const value = promise[name];
    const get = () => {
      report();
      return value;
    };
    Object.defineProperty(promise, name, { get });
  }
}
