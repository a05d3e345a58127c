import { afterEach, expect, test, vi } from 'vitest';
import { Normalisation } from '../../../../checker/search/fast-engine/reduction/rising/normalisation.ts';
import { compare } from './compare.ts';

afterEach(() => void vi.restoreAllMocks());

/** `HOLDS_THOROUGH` does not raise this, because the exact counts also show a property that is no longer decided. */
const MODELS = 12;

test('folding and probability 1 agree with a naive oracle on random protocols', async () => {
  // These models do not depend on absolute numbers, so a second search with further offsets would only take time.
  vi.spyOn(Normalisation.prototype, 'untested', 'get').mockReturnValue(0);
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
