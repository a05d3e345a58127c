import { expect, test } from 'vitest';
import { runs } from '../reference/runs.ts';
import { differencesIn } from './compare.ts';

test('all engines and options give the same results on random models', {
  timeout: 300_000,
}, async () => {
  const found = new Map<number, readonly string[]>();
  for (let seed = 0; seed < runs(192); seed++) found.set(seed, (await differencesIn(seed)) ?? []);
  expect([...found].filter(([, differences]) => differences.length > 0)).toEqual([]);
});
