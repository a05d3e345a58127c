// One thread of the stress test. All threads add the same fingerprints in the same order, and to only two shards, so that they collide often.

import { workerData } from 'node:worker_threads';
import {
  SharedVisitedSet,
  type visitedSetMemory,
} from '../../../../checker/search/parallel/shared/visited-set.ts';

export interface StressJob {
  readonly threads: number;
  readonly memory: ReturnType<typeof visitedSetMemory>;
  readonly started: Int32Array;
  /** For each fingerprint, the number of times that it was reported as new. */
  readonly timesNew: Int32Array;
}

const BATCH = 8;
const { threads, memory, started, timesNew }: StressJob = workerData;
const set = new SharedVisitedSet(memory, 0);
const fingerprints = new Int32Array(4 * BATCH);
const indices = new Int32Array(BATCH);

Atomics.add(started, 0, 1);
while (Atomics.load(started, 0) < threads);

for (let first = 0; first < timesNew.length; first += BATCH) {
  for (let index = 0; index < BATCH; index++) {
    fingerprints[4 * index + 1] = Math.imul(first + index, 0x9e3779b1);
    fingerprints[4 * index + 3] = index % 2;
  }
  const count = set.add(fingerprints, indices);
  for (const index of indices.subarray(0, count)) Atomics.add(timesNew, first + index, 1);
}
