import { expect, test } from 'vitest';
import { type Selector, search } from './bag.ts';

test.each<[string, Selector]>([
  ['keys()', ({ net }) => net.bag.keys()],
  ['keySeq().toArray()', ({ net }) => net.bag.keySeq().toArray()],
  ['entries()', ({ net }) => net.bag.entries()],
  ['the Map itself', ({ net }) => net.bag],
])('a forEach over %s runs for each key, and not in each state', async (_, selector) => {
  const { states, transitions, modelRuns } = await search(selector);
  // Each key is present or absent, and the invariant reads nothing.
  expect([states, transitions, modelRuns]).toEqual([2 ** 8, 8 * 2 ** 7, 2 * 8 + 1]);
});

test.each<[string, Selector]>([
  ['tests the size', ({ net }) => (net.bag.size < 8 ? [] : net.bag.keys())],
  ['takes the least key', ({ net }) => [...net.bag.keys()].sort().slice(0, 1)],
  [
    'catches exceptions',
    ({ net: { bag } }) => {
      try {
        return bag.size < 8 ? [] : bag.keys();
      } catch {
        return bag.keys();
      }
    },
  ],
])('a selector that %s sees the whole bag', async (_, selector) => {
  expect(await search(selector)).toMatchObject({ states: 9, transitions: 8 });
});
