import { expect, test } from 'vitest';
import { isNearlyDone } from '../../../../checker/search/engine/nearly-done.ts';

test.each([
  ['falling', [2, 5, 9, 8, 6, 3], true],
  ['falling after a dip', [2, 5, 4, 9, 8, 6, 3], true],
  ['just past the peak', [2, 5, 9, 8, 6], false],
  ['level after a fall', [9, 8, 6, 3, 3], false],
  ['periodic', [9, 8, 6, 3, 18, 16, 12, 6], false],
])('new states that are %s', (_, levels, expected) => {
  expect(isNearlyDone({ levels, frontier: 1 })).toBe(expected);
});
