import { expect, test } from 'vitest';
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
