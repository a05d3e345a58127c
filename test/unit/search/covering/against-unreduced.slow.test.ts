import { expect, test } from 'vitest';
import { compare } from '../../../oracles/fuzz/compare.ts';
import { FAMILIES } from '../../../oracles/fuzz/families.ts';
import { hasNewSeed, SEED } from '../../../support/samples.ts';

const compareIn = (name: string, seed: number) =>
  compare(FAMILIES.find((family) => family.name === name)!, seed);

test.each([
  { family: 'any-network', few: 6, all: 200 },
  { family: 'any-network-timers', few: 3, all: 80 },
  { family: 'any-network-rounds', few: 8, all: 200 },
  { family: 'any-network-replies', few: 4, all: 100 },
  { family: 'any-network-signed', few: 4, all: 80 },
  { family: 'any-network-learners', few: 3, all: 80 },
  { family: 'any-network-rising', few: 2, all: 50 },
  { family: 'any-network-endless-history', few: 1, all: 30 },
  { family: 'any-network-asymmetric-history', few: 1, all: 30 },
])(
  'a covering search reaches exactly the local states and histories of an unreduced one: $family',
  async ({ family, few, all }) => {
    // The fuzzer's own test starts at a multiple of 1,000.
    const [first, required] = [1000 * SEED + 100, hasNewSeed ? all : few];
    let compared = 0;
    for (let seed = first; compared < required && seed < first + 20 * required; seed++) {
      const { searches, difference } = await compareIn(family, seed);
      expect(difference).toBeUndefined();
      compared += searches;
    }
    expect(compared).toBe(required);
  },
);

// A change to a generator changes what a seed stands for. Then put each fault back, and find another seed with `npm run fuzz -- --bail`.
test.each([
  ['the queue ignores changes to the history', 'any-network-endless-history', 305],
  ['the `record` of `observe` is not tested for symmetry', 'any-network-asymmetric-history', 42],
  ['the messages to a learner are dropped', 'any-network-learners', 27],
  ['an attempt outlives a refuted guess', 'any-network-learners', 131],
  ['a message may exceed the highest number', 'any-network-rising', 8],
])('it also agrees on a protocol that differs if %s', async (_, family, seed) => {
  expect(await compareIn(family, seed)).toEqual({ searches: 1 });
});
