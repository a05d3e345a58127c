/** Implements `input`, by which an action receives a value from outside the model. */

import { DynamicVariable } from '../dynamic-variable.ts';

/** Supplies the external value. It is undefined during a search. */
export type InputProvider = (() => unknown) | undefined;

/** While this is set, `input` returns only the provider's value. */
export const inputProvider = new DynamicVariable<InputProvider>(undefined);

/**
 * Declares a value that an action receives from outside the protocol, such as a client's command. In a search, it returns all of
 * `values`. In trace validation and `holds/core`, it returns an array with only the real value.
 *
 * ```ts
 * clientRequest: (server) => input(['x', 'y']).map((command) => step(server.push(command)))
 * ```
 *
 * @param values the values that a search tries
 */
export const input = <Value>(values: readonly Value[]): readonly Value[] =>
  // The application or the log is responsible for the type, as it is for the fields of messages.
  inputProvider.value === undefined ? values : [inputProvider.value() as Value];
