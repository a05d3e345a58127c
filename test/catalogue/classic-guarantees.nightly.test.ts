import { expect, test } from 'vitest';
import { raftSpec } from '../../specs/raft.ts';
import { violations } from './violations.ts';

test('the bug of figure 8 loses a committed entry under any network', async () => {
  const selection = { scope: 'deep any network', variant: 'commits-earlier-terms' };
  expect(await violations(raftSpec, 'Leader Completeness', selection)).toEqual([
    'Leader Completeness',
  ]);
});
