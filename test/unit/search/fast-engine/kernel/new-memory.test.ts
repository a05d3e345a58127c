import { GCProfiler } from 'node:v8';
import { expect, test } from 'vitest';
import { isOutOfMemory } from '../../../../../checker/search/engine/run-within.ts';
import { commit, newMemory } from '../../../../../checker/search/fast-engine/kernel/kernel.ts';
import {
  KernelMemory,
  WORD,
} from '../../../../../checker/search/fast-engine/kernel/kernel-memory.ts';

const LARGEST = 2 ** 32 - 2 ** 16;

test('reserving memories does not force a full garbage collection', () => {
  const profiler = new GCProfiler();
  profiler.start();
  const sizes = Array.from({ length: 10 }, () => newMemory().buffer.byteLength);
  const full = profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact');
  expect(new Set(sizes)).toEqual(new Set([2 ** 16]));
  // One collection may have been due anyway.
  expect(full.length).toBeLessThanOrEqual(1);
});

test('a memory grows to almost 4 GB without moving, and is then out of memory', () => {
  const memory = newMemory();
  const early = new Uint8Array(commit(memory, 8));
  const late = new Uint8Array(commit(memory, LARGEST));
  early[7] = 42;
  expect([late[7], late.length]).toEqual([42, LARGEST]);
  expect(() => commit(memory, LARGEST + 1)).toThrow(expect.toSatisfy(isOutOfMemory));
});

test('the kernel commits little more than it uses, and reuses the memory of cleared results', () => {
  const memory = new KernelMemory(5, 4);
  expect(memory.bytes.buffer.byteLength).toBeLessThan(2 ** 21);
  const sizes = [1, 2, 3].map(() => {
    // The last result is larger than a chunk.
    const ends = [...Array(1000).fill(1000), 1_000_000].map(
      (length) => memory.allocateResult(length) + WORD * length,
    );
    expect(new Set(ends).size).toBe(ends.length);
    expect(Math.max(...ends)).toBeLessThanOrEqual(memory.bytes.length);
    memory.clearResults();
    return memory.bytes.buffer.byteLength;
  });
  expect(sizes[2]).toBe(sizes[1]);
  expect(sizes[2]).toBeLessThan(2 ** 24);
});
