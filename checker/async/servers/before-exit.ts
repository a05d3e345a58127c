/** An exit and signal hook, with which a check restores real databases when it is interrupted. */

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** How long the process lingers, so that the servers read the last request before its connection closes. */
const LINGER_MILLISECONDS = 200;

/**
 * Calls `cleanUp` synchronously if the process exits or gets a signal, which then has its usual effect. A test runner gives a check no
 * other chance after Ctrl-C. Returns a function that removes the hook.
 */
export function beforeExit(cleanUp: () => void): () => void {
  const onExit = () => {
    cancel();
    cleanUp();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LINGER_MILLISECONDS);
  };
  const onSignal = (signal: NodeJS.Signals) => {
    // The listener stays until the end, so that a second signal cannot interrupt this.
    process.on(signal, ignore);
    onExit();
    process.off(signal, ignore);
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };
  const cancel = () => {
    process.off('exit', onExit);
    for (const signal of SIGNALS) process.off(signal, onSignal);
  };
  process.prependListener('exit', onExit);
  for (const signal of SIGNALS) process.prependListener(signal, onSignal);
  return cancel;
}

const ignore = (): void => undefined;
