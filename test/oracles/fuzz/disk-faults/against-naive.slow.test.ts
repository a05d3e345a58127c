import { expect, test } from 'vitest';
import { runs, SEED } from '../../../support/samples.ts';
import { createRandomSource } from '../random-source.ts';
import { compareWithNaive } from './compare.ts';

test('disk faults give the counts and verdicts of a naive search', async () => {
  const [first, required] = [100_000 * SEED, runs(400)];
  let compared = 0;
  for (let seed = first; compared < required && seed < first + 5 * required; seed++) {
    const outcome = await compareWithNaive(createRandomSource(seed)).catch(String);
    expect(outcome, `seed ${seed}: ${outcome}`).toBeTypeOf('boolean');
    if (outcome) compared++;
  }
  expect(compared).toBe(required);
});
