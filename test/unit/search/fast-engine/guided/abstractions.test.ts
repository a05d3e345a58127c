import { expect, test } from 'vitest';
import type { Json } from '../../../../../checker/language/values/canonical.ts';
import {
  Abstractions,
  orderPatternOf,
} from '../../../../../checker/search/fast-engine/guided/abstractions.ts';

/** For each value, the index of the first one with the same hash. */
const classesOf = (hashes: readonly number[]) => hashes.map((hash) => hashes.indexOf(hash));

function abstractionsOf(values: readonly Json[]) {
  const abstractions = new Abstractions([
    {
      ...{ role: 'server', id: 'server-1' },
      keyIn: ([index = 0]) => index,
      fieldsIn: ([index = 0]) => [['field', values[index] ?? null]],
    },
  ]);
  for (const index of values.keys()) abstractions.indexOf(Int32Array.of(index), 0);
  const { all } = abstractions;
  return {
    contents: classesOf(all.map(({ content }) => content)),
    shapes: classesOf(all.map(({ coarseHash: shape }) => shape)),
  };
}

test('a coarse hash keeps sizes, strings and whether a number is positive', () => {
  expect(abstractionsOf([[1, 2], [2, 1], [3, 4], [0, 4], [1], 'leader', 'follower'])).toEqual({
    contents: [0, 0, 2, 3, 4, 5, 6],
    shapes: [0, 0, 0, 3, 4, 5, 6],
  });
});

test('a process id counts only as the own one or another', () => {
  const ids = ['server-1', 'server-2', 'server-3'].map((id) => ({ '#id': id }));
  expect(abstractionsOf(ids)).toEqual({ contents: [0, 1, 1], shapes: [0, 1, 1] });
});

test('an order pattern distinguishes diverged logs from replicated ones, whatever their terms', () => {
  const columns = [
    [[1], [1], []],
    [[], [4], [4]],
    [[1], [2], []],
    [[5], [], [3]],
    [[1], [2], [1]],
    [[2], [1], [2]],
  ];
  expect(classesOf(columns.map(orderPatternOf))).toEqual([0, 0, 2, 2, 4, 5]);
});
