/** Drivers of real servers start timers and draw random numbers too. Stack traces tell the user's own calls from theirs. */

import { beginsInUserCode, captureStack } from '../../language/findings/stack.ts';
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

/** Whether the user's code has called the running function with this name. Drivers draw numbers for ids and reconnection delays. */
export const isDrawnByUser = (source: string): boolean =>
  isCalledByUser([source === 'Math.random' ? Math.random : builtIn?.('node:crypto').randomInt])();
