/** Implements `input`, by which an action receives a value from outside the model. */

import { DynamicVariable } from '../dynamic-variable.ts';

/** Supplies the external value. It is undefined during a search. */
export type InputProvider = (() => unknown) | undefined;

/** While this is set, `input` returns only the provider's value. */
export const inputProvider = new DynamicVariable<InputProvider>(undefined);

/**
 * The values that an action may receive from outside, such as a client's command. A search tries each of them. In production (`holds/core`) the
 * application supplies the value instead, and in log validation the log does:
 *
 * ```ts
 * clientRequest: (server) => input(['x', 'y']).map((command) => step(server.push(command)))
 * ```
 */
export const input = <Value>(values: readonly Value[]): readonly Value[] =>
  // The application or the log is responsible for the type, as it is for the fields of messages.
  inputProvider.value === undefined ? values : [inputProvider.value() as Value];
