/**
 * Holds warns when code draws random numbers, because only one sequence of them is explored. Database drivers draw them too, so this file
 * uses stack traces to count only the user's own.
 */

import { beginsInUserCode, captureStack } from '../../language/findings/stack.ts';
import { RandomChoices } from '../../language/sources/random-choices.ts';
import { builtIn } from '../runtime/shared.ts';

/**
 * Captures the direct caller of whichever of these functions is running. The returned function determines whether that is the user's code,
 * which is slow.
 */
export function isCalledByUser(callees: readonly (CallableFunction | undefined)[]): () => boolean {
  // In `new Promise(setImmediate)`, the first frame is that of the constructor.
  const callers = callees.map((callee) => captureStack(2, callee));
  let isUser: boolean | undefined;
  return () => (isUser ??= callers.some(beginsInUserCode));
}

/** Reading a stack is slow, and a driver may draw a number for every statement. */
const MAX_EXAMINED = 2000;

/** Notes only the random numbers that the user's code draws itself. Drivers draw theirs for ids and reconnection delays. */
export class UserRandomChoices {
  readonly #choices = new RandomChoices();
  #examined = 0;

  readonly record = (source: string): void => {
    if (this.#examined++ >= MAX_EXAMINED) return;
    const draw = source === 'Math.random' ? Math.random : builtIn?.('node:crypto').randomInt;
    if (isCalledByUser([draw])()) this.#choices.record(source);
  };

  findings = (): ReturnType<RandomChoices['findings']> => this.#choices.findings();
}
