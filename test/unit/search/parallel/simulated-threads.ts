import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import type { CheckResult, SearchOptions } from '../../../../checker/search/engine/result.ts';
import {
  checkInParallel,
  runThread,
  type StartThreads,
} from '../../../../checker/search/parallel/index.ts';
import { createRandomSource } from '../../../oracles/fuzz/random-source.ts';
import { withSizeLimits } from '../../../oracles/reference/size-limits.ts';

/** Threads that take turns in this one, in an order that the seed determines. They test everything but the locks. */
const simulatedThreads: StartThreads = (configuration, options, jobs) => {
  const { below } = createRandomSource(options.seed);
  let hasEnded = false;
  const outcomes = jobs.map((job) => {
    const longestPause = 1 + below(6);
    const run = async () => {
      for (let turns = below(longestPause); turns > 0; turns--) await new Promise(setImmediate);
      return hasEnded;
    };
    return runThread(configuration, { ...options, pause: { isDue: () => true, run } }, job);
  });
  return {
    outcomes,
    async end() {
      hasEnded = true;
      await Promise.allSettled(outcomes);
    },
  };
};

/** A parallel search in which even a tiny model is divided. */
export const checkInTurns = (
  configuration: Configuration,
  options: SearchOptions,
): Promise<CheckResult> =>
  withSizeLimits({ minShare: 1, maxStealCost: 2, idleMilliseconds: 0 }, () =>
    checkInParallel(
      configuration,
      { ...options, limits: { megabytes: 16_000, ...options.limits } },
      simulatedThreads,
    ),
  );
