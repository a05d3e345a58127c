/** Starts a stopwatch for the time limit of a search. The returned function gives the elapsed seconds. */
export function startStopwatch(): () => number {
  const started = performance.now();
  return () => (performance.now() - started) / 1000;
}
