import { getHeapStatistics } from 'node:v8';
import { afterEach, expect, test, vi } from 'vitest';
import { describeFullHeap } from '../../../checker/loading/full-heap.mjs';

afterEach(() => vi.restoreAllMocks());

// Node.js 26 ends a thread with this code also if it cannot reserve a WebAssembly memory.
test.each([
  [0.05, 'ulimit -v'],
  [1, '--max-old-space-size'],
])(
  'if a thread dies after the process has used %f of the heap limit, the remedy is %s',
  (share, remedy) => {
    const maxRSS = (share * getHeapStatistics().heap_size_limit) / 1024;
    const usage = { ...process.resourceUsage(), maxRSS };
    vi.spyOn(process, 'resourceUsage').mockReturnValue(usage);
    expect(describeFullHeap({ code: 'ERR_WORKER_OUT_OF_MEMORY' }, {})).toContain(remedy);
  },
);
