import { expect, test } from 'vitest';
import { compare } from '../../../oracles/fuzz/compare.ts';
import { FAMILIES } from '../../../oracles/fuzz/families.ts';
import { runs } from '../../../oracles/reference/runs.ts';

const SAMPLES = [
  { name: 'any-network', all: 400, nightly: 450 },
  { name: 'any-network-timers', all: 200, nightly: 100 },
  { name: 'any-network-rounds', all: 150, nightly: 850 },
  { name: 'any-network-signed', all: 100, nightly: 450 },
];

async function expectAgreement(name: string, firstSeed: number, required: number): Promise<void> {
  const family = FAMILIES.find((one) => one.name === name)!;
  let compared = 0;
  for (let seed = firstSeed; compared < required && seed < firstSeed + 20 * required; seed++) {
    const { searches, difference } = await compare(family, seed);
    expect(difference).toBeUndefined();
    compared += searches;
  }
  expect(compared).toBe(required);
}

test.each(SAMPLES)(
  'a covering search reaches exactly the local states and histories of an unreduced one: $name',
  ({ name, all }) => expectAgreement(name, 1, runs(all)),
);

test.each(SAMPLES)(
  'so it does in $nightly more: $name',
  { tags: ['nightly'], timeout: 900_000 },
  ({ name, nightly }) => expectAgreement(name, 1000, nightly),
);
