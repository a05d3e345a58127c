// @ts-check

import { getHeapStatistics } from 'node:v8';

/**
 * The message for a thread that has run out of heap or of address space; undefined for any other error.
 * @param {unknown} error
 * @param {import('node:worker_threads').ResourceLimits} limits
 */
export function describeFullHeap(error, { maxYoungGenerationSizeMb = 0 }) {
  if (Object(error).code !== 'ERR_WORKER_OUT_OF_MEMORY') return undefined;
  const limit = Math.round(
    getHeapStatistics().heap_size_limit / 2 ** 20 - maxYoungGenerationSizeMb,
  );
  // Node.js 26 gives this code also to a thread that cannot reserve a WebAssembly memory.
  if (process.resourceUsage().maxRSS / 2 ** 10 < limit / 2)
    return 'The process is out of virtual address space, so there is no verdict. Each WebAssembly memory reserves 10 GB of it, although only written pages use RAM. Raise the limit with ulimit -v.';
  return `The JavaScript heap is out of memory at its limit of ${limit} MB, so there is no verdict. To double that, set NODE_OPTIONS=--max-old-space-size=${2 * limit}.`;
}
