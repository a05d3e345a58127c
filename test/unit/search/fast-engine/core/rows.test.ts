import { expect, test } from 'vitest';
import { Rows } from '../../../../../checker/search/fast-engine/core/rows.ts';
import { KernelMemory } from '../../../../../checker/search/fast-engine/kernel/kernel-memory.ts';

test('rows keep their content, however they are added and copied, until they are released', () => {
  const memory = new KernelMemory(5, 4);
  const { ints, rowSize } = memory;
  const size = rowSize / 4;
  const given = memory.reserve(rowSize * 7000);
  const copy = memory.reserve(rowSize * 3000);
  const rows = new Rows(memory);
  const valueOf = (number: number, at: number) => 100 * number + at;
  for (const count of [1, 4095, 1, 7000, 3000]) {
    for (let row = 0; row < count; row++)
      for (let at = 0; at < size; at++)
        ints[given / 4 + row * size + at] = valueOf(rows.count + row, at);
    rows.add(given, count);
  }
  rows.release(5000);
  for (const [first, count] of [
    [5000, 1],
    [5001, 3000],
    [8190, 3],
    [12_000, 2097],
  ] as const) {
    rows.copy(first, count, copy);
    const found = Array.from(ints.subarray(copy / 4, copy / 4 + size * count));
    const expected = found.map((_, at) => valueOf(first + Math.floor(at / size), at % size));
    expect(found).toEqual(expected);
  }
  expect([...rows.fingerprintOf(9000)]).toEqual([0, 1, 2, 3].map((at) => valueOf(9000, at)));
});
