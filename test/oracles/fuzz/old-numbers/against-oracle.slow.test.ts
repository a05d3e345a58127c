import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Normalisation } from '../../../../checker/search/fast-engine/reduction/rising/normalisation.ts';
import { hasNewSeed, SEED } from '../../../support/samples.ts';
import { compare } from './compare.ts';

// These models do not depend on absolute numbers, so a second search with further offsets would only take time.
beforeEach(() => void vi.spyOn(Normalisation.prototype, 'untested', 'get').mockReturnValue(0));
afterEach(() => void vi.restoreAllMocks());

/** The exact counts of these models also show a property that is no longer decided. */
const MODELS = 12;

test('folding and probability 1 agree with a naive oracle on random protocols', async () => {
  const counts: Record<string, number> = {};
  for (let seed = 1; seed <= MODELS; seed++)
    for (const verdict of await compare(seed)) counts[verdict] = (counts[verdict] ?? 0) + 1;
  expect(counts).toMatchInlineSnapshot(`
    {
      "holds": 11,
      "holds by chance": 2,
      "undecided": 3,
      "violated": 2,
      "violated despite chance": 11,
    }
  `);
});

test.runIf(hasNewSeed)('so they do on new protocols', async () => {
  for (let seed = 1000 * SEED; seed < 1000 * SEED + 40; seed++)
    expect((await compare(seed)).filter((verdict) => verdict.startsWith('seed'))).toEqual([]);
});
