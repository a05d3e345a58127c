/** Tests with fake timers replace the global. */
const { setImmediate: soon } = globalThis;

/**
 * Runs a function as an event of its own, not within the job of a promise: only there can async code that a model runs settle before the
 * function returns. What the function awaits is another event.
 */
export const betweenEvents = <Result>(run: () => Result | Promise<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    soon(() => {
      try {
        resolve(run());
      } catch (error) {
        reject(error);
      }
    });
  });
