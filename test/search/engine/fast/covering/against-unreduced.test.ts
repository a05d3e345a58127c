import { expect, test } from 'vitest';
import { compare } from '../../../../fuzz/compare.ts';
import { FAMILIES } from '../../../../fuzz/families.ts';
import { runs } from '../../../../reference/runs.ts';

test('a covering search reaches exactly the local states and histories of an unreduced one', async () => {
  const family = FAMILIES.find(({ name }) => name === 'any-network')!;
  const required = runs(400);
  let compared = 0;
  for (let seed = 1; compared < required && seed < 10 * required; seed++) {
    const { searches, difference } = await compare(family, seed);
    expect(difference).toBeUndefined();
    compared += searches;
  }
  expect(compared).toBe(required);
});
