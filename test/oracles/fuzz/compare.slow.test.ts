import { expect, test } from 'vitest';
import { runs, SEED } from '../../support/samples.ts';
import { compare } from './compare.ts';
import { FAMILIES } from './families.ts';

test.each(FAMILIES)('the fast engine agrees with the oracle on $name', async (family) => {
  const required = runs(2 * family.weight);
  const first = 1000 * SEED;
  let compared = 0;
  for (let seed = first; compared < required && seed < first + 1000; seed++) {
    const { searches, difference } = await compare(family, seed);
    expect(difference).toBeUndefined();
    if (searches >= family.trials) compared++;
  }
  expect(compared).toBe(required);
});

// A change to a generator or to `drawTrial` changes what a seed stands for. Then put each fault back, and find another seed with `--bail`.
test.each([
  {
    name: 'numbers',
    seed: 4,
    fault: 'a decided property hides a new read from the property filter',
  },
  { name: 'collections', seed: 44, fault: 'a bound misses a new key of a split collection' },
  {
    name: 'inbox-reads',
    seed: 24,
    fault: 'a goal that reads an inbox is reused for its local view',
  },
  { name: 'bags', seed: 1008, fault: 'a forEach over the distinct values of a Map is divided' },
  { name: 'choices', seed: 1062, fault: 'two processes share the fairness class of a choice' },
  { name: 'inbox-reads', seed: 62, fault: 'a refinement that reads an inbox is skipped' },
  { name: 'inbox-reads', seed: 68, fault: 'a property that reads an inbox only late is skipped' },
  {
    name: 'symmetric-machines',
    seed: 1,
    fault: 'transitions forget their permutations, or predicates count as symmetric',
  },
  { name: 'symmetric-tokens', seed: 12, fault: 'fairness ignores the permutations' },
  { name: 'symmetric-machines', seed: 10, fault: 'a step within an orbit counts as stuttering' },
  {
    name: 'symmetric-refinement',
    seed: 8,
    fault: 'a refinement sees the representative of a target',
  },
  { name: 'exits', seed: 5, fault: 'a fairness class is judged without its images' },
  {
    name: 'inbox-reads',
    seed: 899_118_275,
    // This seed also draws random walks.
    searches: 6,
    fault: 'a new guard hides the pruned steps of an earlier state',
  },
  {
    name: 'symmetric-sockets',
    seed: 899_108_822,
    fault: 'the oracle ignores fairness to onDisconnect',
  },
])('it also agrees on a model that differs if $fault', async ({ name, seed, searches }) => {
  const family = FAMILIES.find((one) => one.name === name)!;
  expect(await compare(family, seed)).toEqual({ searches: searches ?? family.trials });
});
