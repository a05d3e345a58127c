import { expect } from 'vitest';
import { compare } from '../../../oracles/fuzz/compare.ts';
import { FAMILIES } from '../../../oracles/fuzz/families.ts';

export const SAMPLES = [
  { name: 'any-network', all: 400, nightly: 450 },
  { name: 'any-network-timers', all: 200, nightly: 100 },
  { name: 'any-network-rounds', all: 150, nightly: 850 },
  { name: 'any-network-replies', all: 40, nightly: 400 },
  { name: 'any-network-signed', all: 100, nightly: 450 },
];

export async function expectAgreement(
  name: string,
  firstSeed: number,
  required: number,
): Promise<void> {
  const family = FAMILIES.find((one) => one.name === name)!;
  let compared = 0;
  for (let seed = firstSeed; compared < required && seed < firstSeed + 20 * required; seed++) {
    const { searches, difference } = await compare(family, seed);
    expect(difference).toBeUndefined();
    compared += searches;
  }
  expect(compared).toBe(required);
}
