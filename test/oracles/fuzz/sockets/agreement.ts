import { expect } from 'vitest';
import { createRandomSource } from '../random-source.ts';
import { compareWithSockets } from './compare.ts';
import type { Tag } from './naive.ts';

const { HOLDS_SEED = 1 } = process.env;

const RARE: readonly Tag[] = [
  'reconnected',
  'restart',
  'tornWrite',
  'close',
  'overtaken read',
  'close after a late read',
];

export async function expectAgreement(required: number): Promise<void> {
  const compared: ReadonlySet<Tag>[] = [];
  for (let seed = 100_000 * Number(HOLDS_SEED); compared.length < required; seed++) {
    const naive = await compareWithSockets(createRandomSource(seed)).catch((cause) => {
      throw new Error(`The searches differ for seed ${seed}.`, { cause });
    });
    if (naive) compared.push(new Set(naive.transitions.flat()));
  }
  for (const rare of RARE)
    expect(compared.filter((tags) => tags.has(rare)).length, rare).toBeGreaterThan(required / 100);
}
