/** Describes the innermost calls that led to a running function, as V8 sees them. This is much cheaper than a source location. */
export function callSites(
  called: object,
  count: number,
  describe: (calls: readonly NodeJS.CallSite[]) => string,
): string {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const at = { stack: '' };
  Error.stackTraceLimit = count;
  Error.prepareStackTrace = (_, calls) => describe(calls);
  // Only functions are passed.
  Error.captureStackTrace(at, called as () => void);
  const { stack } = at;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return stack;
}
