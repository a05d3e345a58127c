/**
 * Error messages for roles that are written like ordinary application code, with async handlers or mutable objects. They point to
 * `mutableRole` and `inEveryOrder`.
 */

import { ModelError, NotImmutable } from '../errors.ts';
import { formatLocation } from '../findings/source-location.ts';
import { currentInspector } from '../inspector.ts';
import { canonicalKey } from '../values/canonical-key.ts';

export const USE_MUTABLE_ROLE =
  'To keep classes, native collections and mutation, declare the role with mutableRole instead of role.';

export const USE_EVENT_LOOP =
  'To run promises and timers, give a mutableRole replay: eventLoop() and a view function.';

/** A line with the source location of a user's function, for the end of a message; empty if it is unknown. */
export function definedAt(fn: object): string {
  const location = currentInspector()?.locationOf(fn);
  return location === undefined ? '' : `\n  at ${formatLocation(location)}`;
}

/** The error for an async handler. @param result the promise that it has returned, whose rejection no longer matters */
export function asyncRejection(subject: string, fn: object, result?: Promise<unknown>): ModelError {
  result?.catch(() => {});
  const remedy = `Remove async, and make each reply a message of its own. ${USE_EVENT_LOOP} To check async code against a database, use inEveryOrder.`;
  return new ModelError(`${subject} is async, but a step is atomic. ${remedy}${definedAt(fn)}`);
}

/** The message about a class instance or a native collection in a value, if there is one. */
export function describeMutableValue(value: unknown): string | undefined {
  try {
    return void canonicalKey(value);
  } catch (error) {
    return error instanceof NotImmutable ? error.message : undefined;
  }
}
