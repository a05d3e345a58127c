/** Starts a stopwatch for the time limit of a search. The returned function gives the elapsed seconds. */
export function startStopwatch(): () => number {
  const started = performance.now();
  return () => (performance.now() - started) / 1000;
}

/** The limits for the next part of a search, after earlier parts have taken some seconds. */
export const limitsAfter = <Limits extends { readonly seconds?: number }>(
  limits: Limits,
  seconds: number,
): Limits =>
  limits.seconds === undefined
    ? limits
    : { ...limits, seconds: Math.max(0.001, limits.seconds - seconds) };
