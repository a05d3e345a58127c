// @ts-check

import { getHeapStatistics } from 'node:v8';

/**
 * The message for a thread that has died of a full heap; undefined for any other error.
 * @param {unknown} error
 * @param {import('node:worker_threads').ResourceLimits} limits
 */
export function describeFullHeap(error, { maxYoungGenerationSizeMb = 0 }) {
  if (Object(error).code !== 'ERR_WORKER_OUT_OF_MEMORY') return undefined;
  const limit = Math.round(
    getHeapStatistics().heap_size_limit / 2 ** 20 - maxYoungGenerationSizeMb,
  );
  return `The JavaScript heap is out of memory at its limit of ${limit} MB, so there is no verdict. To double that, set NODE_OPTIONS=--max-old-space-size=${2 * limit}.`;
}
