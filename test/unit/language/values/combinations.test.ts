import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { allMaps, allOrders, allSubsets, processes } from '../../../../checker/index.ts';

const [one, two, three] = processes('node', 3);

test('all subsets, the smallest first', () => {
  expect(allSubsets([one, two, three]).map(String)).toMatchInlineSnapshot(`
    [
      "Set {}",
      "Set { node-1 }",
      "Set { node-2 }",
      "Set { node-3 }",
      "Set { node-1, node-2 }",
      "Set { node-1, node-3 }",
      "Set { node-2, node-3 }",
      "Set { node-1, node-2, node-3 }",
    ]
  `);
  expect(allSubsets([])).toEqual([Set()]);
});

test('all functions', () => {
  expect(allMaps([one, two], ['off', 'on']).map(String)).toMatchInlineSnapshot(`
    [
      "Map { node-1: "off", node-2: "off" }",
      "Map { node-1: "off", node-2: "on" }",
      "Map { node-1: "on", node-2: "off" }",
      "Map { node-1: "on", node-2: "on" }",
    ]
  `);
  expect(allMaps([], [1])).toEqual([Map()]);
  expect(allMaps([1], [])).toEqual([]);
});

test('all orders', () => {
  expect(allOrders(['a', 'b', 'c']).map((order) => order.join(''))).toMatchInlineSnapshot(`
    [
      "abc",
      "acb",
      "bac",
      "bca",
      "cab",
      "cba",
    ]
  `);
  expect(allOrders([])).toEqual([List()]);
});

test('equal items count once, and collections made in another order give the same list', () => {
  const items = Array.from({ length: 9 }, (_, item) => item);
  const [up, down] = [Set(items), Set(items.toReversed())];
  expect(allSubsets(up).map(String)).toEqual(allSubsets(down).map(String));
  expect(allOrders([two, one, two])).toEqual(allOrders([one, two]));
});

test('longer lists are rejected', () => {
  const items = Array.from({ length: 20 }, (_, item) => item);
  expect(() => allSubsets(items)).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: allSubsets: there are 1048576 subsets of 20 items, but at most 500000 can be listed. Pass fewer items, or let actions choose them one at a time.]`,
  );
  expect(() => allMaps(items, items)).toThrow('allMaps: there are');
  expect(() => allOrders(items)).toThrow('allOrders: there are');
});
