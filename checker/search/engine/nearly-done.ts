/** Estimates from the sizes of its depths whether an unfinished breadth-first search would have ended soon. */

import type { EngineStatistics } from './result.ts';

/** The number of consecutive depths at which the new states must have fallen. */
const MIN_FALLS = 3;

/** The new states of a finite search rise and then fall. Those of a periodic model fall again and again, so an earlier fall must be shorter. */
export function isNearlyDone({
  levels = [],
  frontier,
}: Pick<EngineStatistics, 'levels' | 'frontier'>): boolean {
  let [falls, longestEarlier] = [0, 0];
  for (const [depth, size] of levels.entries()) {
    const previous = levels[depth - 1] ?? 0;
    if (size < previous) falls++;
    else [falls, longestEarlier] = [0, Math.max(longestEarlier, falls)];
  }
  return frontier !== 0 && falls >= MIN_FALLS && falls > longestEarlier;
}
