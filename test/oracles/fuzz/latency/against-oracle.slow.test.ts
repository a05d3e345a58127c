import { expect, test } from 'vitest';
import { hasNewSeed, SEED } from '../../../support/samples.ts';
import { countVerdicts } from './compare.ts';
import { FAULT_SETS } from './random-protocol.ts';

test('with a latency, counts and liveness agree with a naive oracle under every fault', async () => {
  expect(await countVerdicts(1, FAULT_SETS.length)).toMatchInlineSnapshot(`
    {
      "holds": 32,
      "holds by chance": 1,
      "violated": 20,
      "violated despite chance": 23,
    }
  `);
});

test.runIf(hasNewSeed)('so they do on new protocols', async () => {
  const verdicts = Object.keys(await countVerdicts(1000 * SEED, 1000 * SEED + 100));
  expect(verdicts.filter((verdict) => verdict.startsWith('seed'))).toEqual([]);
});
