/**
 * Keeps a test runner from applying the source maps of packages to stacks, until the returned function is called. Such a map may point
 * outside its package: TypeORM's frames would seem to lie in the user's own folder `src`.
 */
export function keepPackageFrames(): () => void {
  const { prepareStackTrace } = Error;
  if (prepareStackTrace === undefined) return () => {};
  Error.prepareStackTrace = (error, calls) => {
    const lines = String(prepareStackTrace(error, calls)).split('\n');
    for (const [index, call] of calls.entries())
      if (/[\\/]node_modules[\\/]/.test(call.getFileName() ?? ''))
        lines[lines.length - calls.length + index] = `    at ${call}`;
    return lines.join('\n');
  };
  return () => Object.assign(Error, { prepareStackTrace });
}
