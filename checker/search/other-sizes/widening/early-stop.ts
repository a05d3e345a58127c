/** With `--for`, an exhaustive search that cannot finish in time is stopped early, because guided search is more likely to find a bug. */

import type { SearchProgress } from '../../engine/result.ts';
import type { SearchRunner } from '../../engine/search-runner.ts';
import { HUNTING } from '../../guided/hunts.ts';

/** How many times the frontier is measured within a time budget. */
const MEASUREMENTS = 40;

type Measurement = Pick<SearchProgress, 'seconds' | 'frontier'>;

/**
 * Makes `runSearch` stop a breadth-first search that is unlikely to finish within a time budget. The result is that of a search that
 * reached its time limit.
 * @param secondsLeft returns the remainder of the budget
 */
export function withEarlyStop(
  runSearch: SearchRunner,
  budget: number,
  secondsLeft: () => number,
): SearchRunner {
  // Once one scope has been stopped, the time that is left belongs to guided search.
  let hasStopped = false;
  return async (configuration, options) => {
    if (options.strategy !== 'bfs') return runSearch(configuration, options);
    const earlyStop = new AbortController();
    let last: Measurement = { seconds: 0, frontier: 0 };
    const result = await runSearch(configuration, {
      ...options,
      signal: AbortSignal.any([options.signal ?? [], earlyStop.signal].flat()),
      onProgress(now) {
        options.onProgress?.(now);
        if (now.activity?.name === HUNTING) last = now;
        if (now.isCheckingLiveness || now.seconds - last.seconds < budget / MEASUREMENTS) return;
        if (isUnlikelyToFinish(last, now, hasStopped ? 0 : secondsLeft())) earlyStop.abort();
        last = now;
      },
    });
    const wasStopped = result.stopped === 'interrupted' && !options.signal?.aborted;
    hasStopped ||= wasStopped;
    return wasStopped ? { ...result, stopped: 'time' } : result;
  };
}

/**
 * The frontier of a finite search grows for about the first half of its time, and then shrinks faster and faster. So a search whose frontier
 * is not shrinking needs at least as long again, and late in a search a linear extrapolation overestimates the rest by less than half.
 */
function isUnlikelyToFinish(before: Measurement, now: Measurement, secondsLeft: number): boolean {
  if (now.frontier === 0) return false;
  const decline = (before.frontier - now.frontier) / (now.seconds - before.seconds);
  if (decline <= 0) return now.seconds >= secondsLeft;
  return now.seconds >= 3 * secondsLeft && now.frontier / decline > 2 * secondsLeft;
}
