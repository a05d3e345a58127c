import { expect } from 'vitest';
import { createRandomSource } from '../random-source.ts';
import { compareWithNaive } from './compare.ts';

const { HOLDS_SEED = 1 } = process.env;

export async function expectAgreement(required: number): Promise<void> {
  const first = 100_000 * Number(HOLDS_SEED);
  let compared = 0;
  for (let seed = first; compared < required && seed < first + 5 * required; seed++) {
    const outcome = await compareWithNaive(createRandomSource(seed)).catch(String);
    expect(outcome, `seed ${seed}: ${outcome}`).toBeTypeOf('boolean');
    if (outcome) compared++;
  }
  expect(compared).toBe(required);
}
