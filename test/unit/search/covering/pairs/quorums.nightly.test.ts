import { expect, test } from 'vitest';
import { proofCounts } from '../../../../oracles/fuzz/any-network/certificates.ts';
import {
  compareWithCovering,
  majoritySpec,
  ONE_WINNER,
} from '../../../../oracles/fuzz/any-network/majorities.ts';
import { createRandomSource } from '../../../../oracles/fuzz/random-source.ts';
import { SEED } from '../../../../support/samples.ts';

test('proofs with quorums agree with the covering search on 60 elections among five', async () => {
  const verdicts: boolean[] = [];
  for (let seed = 1000 * SEED; verdicts.length < 60 && seed < 1000 * SEED + 300; seed++) {
    const decided = await compareWithCovering(majoritySpec(createRandomSource(seed)));
    if (decided) verdicts.push(decided.has(ONE_WINNER));
  }
  expect(verdicts).toHaveLength(60);
  expect(new Set(verdicts)).toEqual(new Set([true, false]));
  expect(proofCounts.get('proofs with quorums')).toBeGreaterThan(0);
});
