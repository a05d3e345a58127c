import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Normalisation } from '../../../../checker/search/fast-engine/reduction/rising/normalisation.ts';
import { hasNewSeed, SEED } from '../../../support/samples.ts';
import { compare } from './compare.ts';

// These models do not depend on absolute numbers, so a second search with further offsets would only take time.
beforeEach(() => void vi.spyOn(Normalisation.prototype, 'untested', 'get').mockReturnValue(0));
afterEach(() => void vi.restoreAllMocks());

/** The last two pass wrongly if gaps are tested one at a time, or only with the arguments of `plus` and widths up to a million. */
const SEEDS = [1, 2, 3, 5, 8, 11, 12, 13, 19, 21, 29, 37, 38];

test('folding passes no model with large thresholds that fails with small ones', async () => {
  const counts: Record<string, number> = {};
  for (const seed of SEEDS) {
    const verdict = await compare(seed);
    counts[verdict] = (counts[verdict] ?? 0) + 1;
  }
  expect(counts).toEqual({
    'with thresholds: holds': 4,
    'with thresholds: undecided, and really violated': 4,
    'without thresholds: holds': 3,
    'without thresholds: violated': 2,
  });
});

test.runIf(hasNewSeed)('nor does it pass a new one', async () => {
  for (let seed = 1000 * SEED; seed < 1000 * SEED + 100; seed++)
    expect(await compare(seed)).not.toMatch(/^seed/);
});
