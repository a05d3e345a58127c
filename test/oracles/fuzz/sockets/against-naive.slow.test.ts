import { expect, test } from 'vitest';
import { runs, SEED } from '../../../support/samples.ts';
import { createRandomSource } from '../random-source.ts';
import { compareWithSockets } from './compare.ts';
import type { Tag } from './naive.ts';

const RARE: readonly Tag[] = [
  'reconnected',
  'restart',
  'tornWrite',
  'close',
  'overtaken read',
  'close after a late read',
];

test('connections give the counts and verdicts of a search with explicit sockets', async () => {
  const required = runs(400);
  const compared: ReadonlySet<Tag>[] = [];
  for (let seed = 100_000 * SEED; compared.length < required; seed++) {
    const naive = await compareWithSockets(createRandomSource(seed)).catch((cause) => {
      throw new Error(`The searches differ for seed ${seed}.`, { cause });
    });
    if (naive) compared.push(new Set(naive.transitions.flat()));
  }
  for (const rare of RARE)
    expect(compared.filter((tags) => tags.has(rare)).length, rare).toBeGreaterThan(required / 100);
});
