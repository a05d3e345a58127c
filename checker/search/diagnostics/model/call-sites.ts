/**
 * Formats the innermost `count` V8 stack frames that called a running function. Diagnostics use the result to distinguish call sites in the
 * user's code, which is much cheaper than resolving a source location.
 */
export function formatCallSites(
  callee: object,
  count: number,
  describe: (calls: readonly NodeJS.CallSite[]) => string,
): string {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder = { stack: '' };
  Error.stackTraceLimit = count;
  Error.prepareStackTrace = (_, calls) => describe(calls);
  // Only functions are passed.
  Error.captureStackTrace(holder, callee as () => void);
  const { stack } = holder;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return stack;
}
