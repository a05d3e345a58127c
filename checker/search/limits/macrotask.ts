/** Tests with fake timers replace the global. */
const { setImmediate: realSetImmediate } = globalThis;

/**
 * Runs a function in its own macrotask. The engine calls model code this way because, inside a promise job, the async code that a model
 * starts could not settle before the function returns. Anything that the function awaits runs in a later task.
 */
export const runInMacrotask = <Result>(run: () => Result | Promise<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    realSetImmediate(() => {
      try {
        resolve(run());
      } catch (error) {
        reject(error);
      }
    });
  });
