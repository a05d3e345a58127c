import { expect, test } from 'vitest';
import { processes } from '../../../../../checker/index.ts';
import { OrbitWalk } from '../../../../../checker/search/fast-engine/reduction/symmetry/orbit-walk.ts';
import { Permutations } from '../../../../../checker/search/fast-engine/reduction/symmetry/permutations.ts';
import { SymmetricIds } from '../../../../../checker/search/fast-engine/reduction/symmetry/symmetric-ids.ts';

/** A walk in the group of six clients and two servers, which has 1,440 permutations. */
function walkWith(budget: number) {
  const ids = new SymmetricIds([processes('client', 6), processes('server', 2)]);
  const permutations = new Permutations(ids);
  const walk = new OrbitWalk(permutations, { runs: 0 }, budget);
  /** The number of distinct images of some ids among those that the walk tests. */
  const imagesOf = (input: readonly number[]) => {
    const keyOf = (permutation: number) =>
      input.map((id) => permutations.to(permutation, id)).join();
    return new Set(Array.from(walk.permutationsAfter([], walk, keyOf), keyOf)).size;
  };
  return { walk, imagesOf };
}

const ALL = [0, 1, 2, 3, 4, 5, 6, 7];

test('a walk reaches every image of an input, and does not repeat an orbit', () => {
  const { imagesOf } = walkWith(Infinity);
  expect(imagesOf([0, 3])).toBe(6 * 5);
  expect(imagesOf([4, 1])).toBe(0);
  expect(imagesOf([2, 7])).toBe(6 * 2);
  // Only the identity maps all ids to themselves, and it needs no test.
  expect(imagesOf(ALL)).toBe(1_439);
});

test('a walk tests each permutation once', () => {
  const { walk } = walkWith(Infinity);
  expect([...walk.permutationsAfter([], walk, String)]).toHaveLength(1_439);
});

test('the budget grows with the search, but a walk that has given up stays so', () => {
  const early = walkWith(100);
  expect(early.imagesOf(ALL)).toBeLessThan(400);
  early.walk.keepUpWith(10_000);
  expect([early.imagesOf([0]), early.walk.hasGivenUp]).toEqual([0, true]);
  const late = walkWith(100);
  late.walk.keepUpWith(10_000);
  expect([late.imagesOf(ALL), late.walk.hasGivenUp]).toEqual([1_439, false]);
});
