/** Drivers of real servers start timers and draw random numbers too. Stack traces tell the user's own calls from theirs. */

import { beginsInUserCode, captureStack, innermostCall } from '../../language/findings/stack.ts';
import { builtIn } from '../runtime/shared.ts';

/** `pool` is the function of `pg.Pool` that takes a connection back. Its only timer closes that connection if it stays idle. */
export type CallerKind = 'user' | 'pool' | 'package';

/** Captures the direct caller of whichever of these functions is running. The returned function examines it, which is slow. */
export function captureCaller(
  callees: readonly (CallableFunction | undefined)[],
): () => CallerKind {
  // In `new Promise(setImmediate)`, the first frame is that of the constructor.
  const callers = callees.map((callee) => captureStack(2, callee));
  let kind: CallerKind | undefined;
  const ofPackage = () => (callers.some(beginsInPool) ? 'pool' : 'package');
  return () => (kind ??= callers.some(beginsInUserCode) ? 'user' : ofPackage());
}

function beginsInPool(caller: { readonly stack?: string }): boolean {
  const call = caller.stack?.split('\n')[1]?.includes('._release ') && innermostCall(caller);
  return call ? 'file' in call && call.file.endsWith('pg-pool/index.js') : false;
}

/** Whether the user's code has called the running function with this name. Drivers draw numbers for ids and reconnection delays. */
export const isDrawnByUser = (source: string): boolean =>
  captureCaller([source === 'Math.random' ? Math.random : builtIn?.('node:crypto').randomInt])() ===
  'user';
