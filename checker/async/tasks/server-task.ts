/** Recognises a task that acts as a server: it returns an object whose functions are concurrent requests that share its memory. */

import { ModelError, thrownMessage } from '../../language/errors.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import { abortSearch } from '../runtime/runtime.ts';

/** The object that a task returns to become a server: its functions are the requests, and properties can read its other fields. */
export type ServerTask = Readonly<Record<string, unknown>>;

const hasFunctions = (object: object): boolean =>
  Object.entries(Object.getOwnPropertyDescriptors(object)).some(
    ([name, { value }]) => name !== 'constructor' && typeof value === 'function',
  );

export const isServerTask = (value: unknown): value is ServerTask =>
  isPlain(value) && hasFunctions(value);

/** The requests and the fields of a server. @throws ModelError if one of its getters throws */
export function entriesOf(
  task: string,
  server: ServerTask,
): readonly (readonly [string, unknown])[] {
  try {
    return Object.entries(server);
  } catch (error) {
    throw new ModelError(
      `a getter of ${task} failed: ${thrownMessage(error)}. Holds reads the fields of a task between any two steps, so let it return undefined while it has no value.`,
      { cause: error },
    );
  }
}

/**
 * Rejects an instance of a class that cannot be meant as a result, because it has no data or the task has done nothing else. Its methods
 * would never be called, so nothing would be tested.
 */
export function rejectServerInstance(task: string, value: unknown, hasTakenSteps: boolean): void {
  if (Object.prototype.toString.call(value) !== '[object Object]') return;
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === null || prototype === Object.prototype || !hasFunctions(prototype)) return;
  if (hasTakenSteps && Object.keys(Object(value)).length > 0) return;
  abortSearch(
    `${task} returns an instance of ${prototype.constructor.name || 'a class'}, whose methods Holds would never call. To make the task a server, return a plain object with a function for each request, as in { ann: () => server.book('ann') }. Otherwise return plain data.`,
  );
}

/** A node of a network lives on, whatever its function returns. A server or a socket, as from `listen` or `connect`, exposes nothing. */
export function asNode(task: string, value: unknown): ServerTask {
  if (isPlain(value)) return value;
  if (typeof Object(value).on !== 'function') rejectServerInstance(task, value, false);
  return {};
}
