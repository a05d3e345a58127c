import { expect, test } from 'vitest';
import {
  addCount,
  getOrCreate,
  groupBy,
  minBy,
  ownValue,
  range,
} from '../../../checker/language/collections.ts';

test('a range excludes its end, and is empty if that comes before its start', () => {
  expect([range(2, 5), range(2, 2), range(5, 2)]).toEqual([[2, 3, 4], [], []]);
});

test('minBy picks the first of equal items, so that results are reproducible', () => {
  expect(minBy(['three', 'one', 'two'], (word) => word.length)).toBe('one');
});

test('getOrCreate creates a value once, even one that is falsy', () => {
  const map = new Map<string, number>();
  expect([getOrCreate(map, 'a', () => 0), getOrCreate(map, 'a', () => 1)]).toEqual([0, 0]);
});

test('groupBy keeps the order of the groups and of their items', () => {
  expect([...groupBy([3, 2, 1, 4], (value) => value % 2)]).toEqual([
    [1, [3, 1]],
    [0, [2, 4]],
  ]);
});

test('addCount starts at zero, and returns the new count', () => {
  const counts = new Map<string, number>();
  expect([addCount(counts, 'a'), addCount(counts, 'a', 4), counts.get('a')]).toEqual([1, 5, 5]);
});

test('ownValue does not find inherited members', () => {
  expect([ownValue({ a: 1 }, 'a'), ownValue({ a: 1 }, 'constructor')]).toEqual([1, undefined]);
});
