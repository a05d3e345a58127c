import { captureStack } from '../../language/findings/stack.ts';

/**
 * Formats the innermost `count` V8 stack frames that called a running function. Diagnostics use the result to distinguish call sites in the
 * user's code, which is much cheaper than resolving a source location.
 */
export function formatCallSites(
  callee: object,
  count: number,
  describe: (calls: readonly NodeJS.CallSite[]) => string,
): string {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, calls) => describe(calls);
  // Only functions are passed.
  const { stack = '' } = captureStack(count, callee as () => void);
  Object.assign(Error, { prepareStackTrace });
  return stack;
}
