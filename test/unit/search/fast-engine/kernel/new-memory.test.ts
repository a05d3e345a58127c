import { GCProfiler } from 'node:v8';
import { expect, test } from 'vitest';
import { newMemory } from '../../../../../checker/search/fast-engine/kernel/kernel.ts';

test('reserving 4 GB does not force a full garbage collection', () => {
  const profiler = new GCProfiler();
  profiler.start();
  const sizes = Array.from({ length: 10 }, () => newMemory().buffer.byteLength);
  const full = profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact');
  expect(new Set(sizes)).toEqual(new Set([2 ** 32 - 2 ** 16]));
  // One collection may have been due anyway.
  expect(full.length).toBeLessThanOrEqual(1);
});
