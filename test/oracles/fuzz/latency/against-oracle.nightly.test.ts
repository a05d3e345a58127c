import { expect, test } from 'vitest';
import { countVerdicts } from './compare.ts';

test('500 protocols with a latency agree with the oracle', { timeout: 900_000 }, async () => {
  const verdicts = Object.keys(await countVerdicts(1, 500));
  expect(verdicts.filter((verdict) => verdict.startsWith('seed'))).toEqual([]);
});
