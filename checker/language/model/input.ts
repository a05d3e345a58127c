/** Gives the value that comes from outside; undefined in a search. */
export type InputProvider = (() => unknown) | undefined;

let given: InputProvider;

/**
 * What an action gets from outside, such as the command of a client. A search tries each of these values; a service gives any value of its
 * application, and a log the one that it shows:
 *
 * ```ts
 * clientRequest: (server) => input(['x', 'y']).map((command) => step(server.push(command)))
 * ```
 */
export const input = <Value>(values: readonly Value[]): readonly Value[] =>
  // The application and the log answer for the type, as they do for the fields of messages.
  given === undefined ? values : [given() as Value];

/** Runs a function of a model, in which `input` returns only the given value. */
export function withInput<Result>(one: InputProvider, run: () => Result): Result {
  const before = given;
  given = one;
  try {
    return run();
  } finally {
    given = before;
  }
}
