import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { range } from '../../../../checker/language/collections.ts';
import { isOutOfMemory } from '../../../../checker/search/engine/run-within.ts';
import { sharedInts } from '../../../../checker/search/parallel/shared/memory.ts';
import {
  SharedVisitedSet,
  visitedSetMemory,
} from '../../../../checker/search/parallel/shared/visited-set.ts';
import type { StressJob } from './stress-thread.ts';

test('each fingerprint is new to exactly one of four real threads, while the table grows from nothing', async ({
  onTestFinished,
}) => {
  const entryPoints = ['test/unit/search/parallel/stress-thread.ts'];
  const { outputFiles } = buildSync({ entryPoints, bundle: true, write: false, platform: 'node' });
  const job: StressJob = {
    threads: 4,
    memory: visitedSetMemory(2 ** 30),
    started: sharedInts(1),
    timesNew: sharedInts(2 ** 19),
  };
  const workers = range(0, job.threads).map(
    () => new Worker(outputFiles[0]!.text, { eval: true, workerData: job }),
  );
  onTestFinished(async () => void (await Promise.all(workers.map((one) => one.terminate()))));
  await Promise.all(workers.map((one) => once(one, 'exit')));
  expect([...new Set(job.timesNew)]).toEqual([1]);
}, 60_000);

test('fingerprints that differ in any of 101 bits are different', () => {
  const set = new SharedVisitedSet(visitedSetMemory(2 ** 20), 0);
  const isNew = (bit: number) => {
    const fingerprint = new Int32Array(4).with(bit >> 5, 1 << bit);
    return set.add(fingerprint, new Int32Array(1)) === 1;
  };
  expect(range(0, 128).filter(isNew)).toEqual(range(0, 102));
});

test('a full set reports a lack of memory, and keeps its contents and its locks free', () => {
  const set = new SharedVisitedSet(visitedSetMemory(2 ** 14), 0);
  const add = (numbers: readonly number[]) =>
    set.add(Int32Array.from(numbers.flatMap((n) => [0, n, 0, 0])), new Int32Array(numbers.length));
  expect(add([1, 2, 1])).toBe(2);
  expect(() => add(range(3, 100))).toThrow(expect.toSatisfy(isOutOfMemory));
  expect(add([1, 2])).toBe(0);
});
